package dev.tidings.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.cli.Parts;
import dev.tidings.cli.UnhandledRows;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A person deletes a failed message by SQL while no service runs. */
@ExtendWith(Parts.Extension.class)
@Tag("release-large")
class DeletedPredecessorTest {

    @Test
    void a_message_behind_a_deleted_one_is_reported_as_stuck(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts).retry("a", "user.created").retry("b", "user.created");
        parts.execute("update %s.unhandled set subject = 'ada', blocks = true".formatted(rows.schema()));
        parts.execute("update %s.unhandled set state = 'BEHIND', due_at = null where message_id = 'b'"
                .formatted(rows.schema()));
        assertThat(rows.run("doctor", "--json").findings("retries-stuck")).isEmpty();

        parts.execute("delete from %s.unhandled where message_id = 'a'".formatted(rows.schema()));

        assertThat(rows.run("doctor", "--json").findings("retries-stuck")).hasSize(1);
    }
}
