package dev.tidings.e2e.upgrade;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The last release's own tests, unchanged, on the current jars. {@code compatibility/README.md} says which. */
@Tag("release-previous")
@Tag("rabbitmq")
class PreviousReleaseTest {

    @BeforeAll
    static void prepare() throws Exception {
        ReleasedTests.prepare(Release.PREVIOUS);
    }

    @Test
    void its_first_tier_passes() throws Exception {
        ReleasedTests.run("first-tier", "-Prabbitmq");
    }

    @Test
    void its_second_tier_passes_for_the_starter_and_the_tool() throws Exception {
        ReleasedTests.run(
                "second-tier",
                "-Dtests.excluded=!faults | ${tests.release}",
                "--projects=spring/spring-boot,spring/spring-boot-test,operator/cli",
                "--also-make");
    }
}
