package dev.tidings.e2e.examples;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release-browser")
@Tag("chromium")
class ConsoleExampleTest {

    @Test
    void the_console_behind_a_login_passes_its_tests() throws Exception {
        ExamplesTest.install();
        ExamplesTest.test(List.of(ExamplesTest.CONSOLE), "-Pchromium");
    }
}
