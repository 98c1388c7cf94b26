package dev.tidings.internal.publish;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Message;
import dev.tidings.internal.publish.StableIds.Origin;
import dev.tidings.internal.publish.StableIds.Use;
import dev.tidings.internal.retention.Horizon;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StableIdsTest {

    private static final String CAUSE = "01900000-0000-7abc-8000-000000000001";

    private static String first(Origin origin, Use use) {
        var ids = new StableIds(() -> 0);
        ids.begin(origin);
        return requireNonNull(ids.next(use, "order.billed", "7"));
    }

    private static Origin causedBy(String id) {
        return Origin.ofMessage(
                "billing",
                Message.builder(id, URI.create("urn:shop"), "order.placed", "")
                        .time(Instant.EPOCH)
                        .build());
    }

    /** Another release may repeat the work of this one. */
    @Test
    void the_derivation_never_changes() {
        assertThat(List.of(
                        first(causedBy(CAUSE), Use.PUBLISH),
                        first(causedBy(CAUSE), Use.SCHEDULE),
                        first(causedBy("order-7"), Use.APPEND),
                        first(Origin.ofStep(CAUSE, "pay", "do"), Use.PUBLISH)))
                .containsExactly(
                        "01900000-0000-7abc-9dd4-12cfcdc4d35a",
                        "01900000-0000-8abc-8400-2126001a5e8d",
                        "003ea9c5-e35f-82c9-aebd-42149860a645",
                        "01900000-0000-8abc-80d8-e50c0bacf65d");
    }

    @Test
    void only_an_id_that_follows_its_cause_at_once_has_an_age_for_the_retention() {
        var scheduled = first(causedBy(CAUSE), Use.SCHEDULE);

        assertThat(Horizon.timeOf(first(causedBy(CAUSE), Use.PUBLISH)))
                .isNotNull()
                .isEqualTo(Horizon.timeOf(CAUSE));
        assertThat(List.of(
                        scheduled,
                        first(causedBy(scheduled), Use.PUBLISH),
                        first(causedBy(CAUSE + ".end"), Use.PUBLISH)))
                .allMatch(id -> Horizon.timeOf(id) == null);
    }

    @Test
    void the_messages_of_other_subjects_do_not_change_an_id() {
        var ids = new StableIds(() -> 0);
        ids.begin(causedBy(CAUSE));
        ids.next(Use.PUBLISH, "order.billed", "8");

        assertThat(ids.next(Use.PUBLISH, "order.billed", "7")).isEqualTo(first(causedBy(CAUSE), Use.PUBLISH));
    }
}
