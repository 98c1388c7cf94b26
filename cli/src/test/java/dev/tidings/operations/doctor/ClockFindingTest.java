package dev.tidings.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.cli.Parts;
import java.sql.SQLException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
class ClockFindingTest {

    @Test
    void a_slow_clock_is_a_warning(Parts parts) throws SQLException {
        var check = new DatabaseClock(parts.dataSource(), () -> Instant.now().minusSeconds(3600));

        assertThat(check.look()).singleElement().satisfies(found -> {
            assertThat(found.severity()).isEqualTo(Finding.Severity.WARNING);
            assertThat(found.what()).startsWith("the database's clock is ").endsWith("ahead of this machine's");
        });
    }
}
