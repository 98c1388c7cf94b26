package dev.tidings.internal.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Trouble;
import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.ReaderTag;
import dev.tidings.internal.store.TroubleRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SharedQueueWatchTest implements TroubleRecords {
    private final Set<ReaderTag> readers = new HashSet<>(Set.of(tag("self"), tag("other")));
    private final SharedQueueWatch watch =
            new SharedQueueWatch(queues -> Map.of("mails", readers), this, Map.of("mails", () -> tag("self")));
    private Supplier<List<Lease>> leases = List::of;
    private int statements;

    private static ReaderTag tag(String name) {
        return new ReaderTag(ReaderTag.keyOf(name), false, "urn:" + name, "db:5432/mails/tidings");
    }

    @Override
    public List<Lease> leases() {
        statements++;
        return leases.get();
    }

    @Override
    public String address() {
        return "";
    }

    @Override
    public List<Trouble> find() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void note(String instance, List<Trouble> troubles, Duration validity) {
        throw new UnsupportedOperationException();
    }

    @BeforeEach
    void the_start_asks_nothing() {
        watch.run();
        assertThat(statements).isZero();
    }

    private List<String> afterPolls(int polls) {
        for (int i = 0; i < polls; i++) watch.run();
        return watch.troubles().stream().map(Trouble::reason).toList();
    }

    @Test
    void a_reader_without_a_lease_is_reported_from_the_second_poll_until_it_leaves() {
        assertThat(afterPolls(1)).isEmpty();
        assertThat(afterPolls(1)).containsExactly("is also read by urn:other with the store db:5432/mails/tidings");

        readers.remove(tag("other"));

        assertThat(afterPolls(1)).isEmpty();
    }

    @Test
    void a_reader_that_has_renewed_its_lease_costs_no_further_statement_and_may_lose_it() {
        leases = () -> List.of(new Lease("other", Instant.ofEpochSecond(statements)));
        afterPolls(2);
        leases = List::of;

        assertThat(afterPolls(5)).isEmpty();
        assertThat(statements).isEqualTo(2);
    }

    @Test
    void a_lease_from_a_dump_does_not_make_a_sibling() {
        leases = () -> List.of(new Lease("other", Instant.EPOCH));
        afterPolls(2);
        leases = List::of;

        assertThat(afterPolls(2)).hasSize(1);
    }

    @Test
    void after_a_failover_a_reader_has_time_to_renew_its_lease() {
        afterPolls(1);
        leases = () -> {
            throw new UnavailableException("failover");
        };
        afterPolls(1);
        leases = List::of;

        assertThat(afterPolls(1)).isEmpty();
    }

    @Test
    void a_tag_is_short_has_no_credentials_and_reads_back() {
        var tag = new ReaderTag(7, true, "https://ada:s3cret@shop/~mails?token=s3cret", "ü~".repeat(200));

        assertThat(tag.text())
                .hasSizeLessThanOrEqualTo(240)
                .doesNotContain("s3cret")
                .isASCII();
        assertThat(ReaderTag.in("client-" + tag.text() + "-3")).contains(tag);
    }
}
