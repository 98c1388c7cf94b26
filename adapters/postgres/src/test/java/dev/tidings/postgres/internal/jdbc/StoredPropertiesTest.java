package dev.tidings.postgres.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.MessageProperties;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredPropertiesTest {

    @Test
    void ordinary_headers_are_stored_as_readable_json() throws SQLException {
        assertThat(StoredProperties.write(header(Map.of("tenant", "north"))))
                .isEqualTo("{\"headers\":{\"h\":{\"tenant\":\"north\"}}}");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void headers_deeper_than_a_hundred_levels_are_refused(boolean inLists) {
        Object value = "innermost";
        for (int level = 0; level <= 100; level++) value = inLists ? List.of(value) : Map.of("a", value);
        var deep = header(value);

        assertThatThrownBy(() -> StoredProperties.write(deep)).isInstanceOf(SQLDataException.class);
    }

    @Test
    void a_single_character_that_postgres_refuses_is_replaced() {
        assertThat(StoredText.of("\0")).isEqualTo("\uFFFD");
        assertThat(StoredText.of("\uD800")).isEqualTo("\uFFFD");
    }

    private static MessageProperties header(Object value) {
        return MessageProperties.none().headers(Map.of("h", value));
    }
}
