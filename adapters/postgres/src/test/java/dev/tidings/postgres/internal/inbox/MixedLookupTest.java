package dev.tidings.postgres.internal.inbox;

import static dev.tidings.internal.store.DeduplicationResult.SEEN;
import static dev.tidings.internal.store.DeduplicationResult.UNSEEN;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.store.Inbox.Sought;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.PageCount;
import dev.tidings.postgres.fixtures.World;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One query of the inbox for originals, and for copies whose time may differ. */
class MixedLookupTest {

    @RegisterExtension
    final World world = new World();

    @Test
    void only_the_messages_that_need_it_are_searched_in_all_partitions() throws Exception {
        world.execute("""
            select {schema}.inbox_add_day(current_date - n) from generate_series(0, 9) n;
            insert into {schema}.inbox select 'q', 'urn:x', 'id' || n, now() - n * interval '1 day' from generate_series(0, 9) n""");
        var pool = world.pool(settings -> settings.setMaximumPoolSize(1));
        var inbox = PostgresStore.of(pool, world.schema()).parts().inbox();
        var messages = new ArrayList<Sought>();
        for (int number = 10; number < 60; number++) {
            var id = "019b5a00-0000-7800-8000-0000000000" + number;
            messages.add(sought(id, requireNonNull(TimeOrderedIds.timeOf(id))));
        }
        var copy = sought("id5", Instant.EPOCH);
        messages.add(sought("new", Instant.EPOCH));

        assertThat(inbox.look(List.of(messages.getFirst(), copy, messages.getLast())))
                .containsExactly(UNSEEN, SEEN, UNSEEN);
        assertThat(new PageCount(pool, world.schema()).of(() -> inbox.look(messages)))
                .isLessThan(5L * messages.size());
    }

    private static Sought sought(String id, Instant time) {
        return Sought.of(new InboxKey("q", URI.create("urn:x"), id, time));
    }
}
