package dev.tidings.testkit.contract.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.Projections.Differences;
import dev.tidings.eventstore.SwitchResult;
import dev.tidings.internal.store.ProjectionLog.Permit;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Two versions of a projection change places only at the same event. Otherwise the messages of the events in between
 * would be published twice, or never.
 */
interface ProjectionSwitchContract {

    StoreFixture fixture();

    private ProjectionSteps first() {
        return new ProjectionSteps(fixture(), "orders");
    }

    private ProjectionSteps second() {
        return new ProjectionSteps(fixture(), "orders.v2", "orders");
    }

    private void assertThatTheSwitchIsRefused() {
        assertThat(fixture().store().projections().switchTo("orders.v2", Differences.ACCEPTED, Duration.ofMillis(50)))
                .isInstanceOf(SwitchResult.NotReady.class);
        assertThat(first().progress().isLive()).isTrue();
        assertThat(second().progress().isLive()).isFalse();
    }

    @Test
    default void a_switch_waits_for_a_version_that_is_behind() throws SQLException {
        var live = first().claim("one", StoreSteps.LONG);
        var next = second().claim("one", StoreSteps.LONG);
        first().change(live, open -> first().advance(open, 7));

        assertThatTheSwitchIsRefused();

        try (var open = StoreSteps.begin(fixture())) {
            assertThat(fixture().store().projectionLog().hold(open, next))
                    .as("the halt has ended")
                    .isEqualTo(new Permit(0, false, Long.MAX_VALUE));
            open.rollback();
        }
    }

    @Test
    default void a_switch_waits_for_a_running_batch() throws SQLException {
        var live = first().claim("one", StoreSteps.LONG);
        second().claim("one", StoreSteps.LONG);

        try (var open = StoreSteps.begin(fixture())) {
            first().hold(open, live);
            assertThatTheSwitchIsRefused();
            open.rollback();
        }
    }

    @Test
    default void a_parked_stream_prevents_a_switch() throws SQLException {
        first().claim("one", StoreSteps.LONG);
        var second = second();
        var parked = new ParkedStream(EventSteps.ORDER, 1, "no such customer", false);
        second.change(second.claim("one", StoreSteps.LONG), open -> second.park(open, parked));

        assertThatTheSwitchIsRefused();
    }
}
