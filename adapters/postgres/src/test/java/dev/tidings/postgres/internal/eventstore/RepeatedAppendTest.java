package dev.tidings.postgres.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Tidings;
import dev.tidings.UnconfirmedException;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamConflictException;
import dev.tidings.eventstore.StreamId;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.UncertainCommits;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.Transactions;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows the documentation's advice on requests that reach the event store twice. */
class RepeatedAppendTest {

    private static final StreamId CHAIR = StreamId.of("thing", "chair");

    @RegisterExtension
    final World world = new World();

    @Test
    void an_append_that_is_repeated_after_an_unconfirmed_commit_returns_its_first_version() {
        var commits = new UncertainCommits(world.dataSource());
        var tidings = world.start(application -> application
                .transactions(Transactions.jdbc(commits.dataSource()))
                .types(Moved.class));

        commits.loseNext(1);
        assertThatThrownBy(() -> append(tidings, "request-1", 0)).isInstanceOf(UnconfirmedException.class);
        append(tidings, "request-2", 1);

        assertThat(append(tidings, "request-1", 0)).isEqualTo(1);
        assertThat(tidings.events().read(CHAIR, 0, 10)).hasSize(2);
    }

    @Test
    void an_archived_stream_cannot_begin_again() throws SQLException {
        var tidings = world.start(application -> application.types(Moved.class));
        append(tidings, "request-1", 0);

        world.execute("delete from {schema}.event where stream_type = 'thing' and stream_id = 'chair'");

        assertThat(append(tidings, "request-1", 0)).isEqualTo(1);
        assertThatThrownBy(() -> append(tidings, "request-2", 0)).isInstanceOf(StreamConflictException.class);
        assertThat(tidings.events().read(CHAIR, 0, 10)).isEmpty();
    }

    private static long append(Tidings tidings, String request, long version) {
        var events = List.of(new Moved("chair", version + 1));
        return tidings.callInTransaction(
                tx -> tidings.events().appendOnce(request, tx, CHAIR, ExpectedVersion.exactly(version), events));
    }
}
