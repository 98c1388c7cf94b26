package dev.tidings.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** An Arabic or Persian locale has its own digits, which PostgreSQL does not read. */
class DigitsTest {

    @Test
    void no_number_is_formatted_in_the_default_locale() throws IOException {
        try (var files = Files.walk(Path.of("src/main/java"))) {
            assertThat(files.filter(Files::isRegularFile).toList())
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(Files.readAllLines(file))
                            .filteredOn(line -> line.matches(".*%(\\d\\$)?d.*") && !line.contains("Locale.ROOT"))
                            .as("%s: write %%s in place of %%d", file)
                            .isEmpty());
        }
    }
}
