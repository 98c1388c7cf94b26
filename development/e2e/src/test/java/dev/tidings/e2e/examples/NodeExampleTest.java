package dev.tidings.e2e.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.e2e.upgrade.Tools;
import dev.tidings.fixtures.Checkout;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example beside Node.js passes its test. No other test needs Node.js. */
@Tag("release-nodejs")
@Tag("nodejs")
class NodeExampleTest {

    private static final Path PROJECT = Checkout.ROOT.resolve("examples/beside-nodejs");

    @BeforeAll
    static void install() throws Exception {
        ExamplesTest.install();
        var log = Path.of("target", "examples", "npm.log").toAbsolutePath();
        assertThat(Tools.succeeds(PROJECT, log, List.of("npm", "install", "--no-package-lock", "--ignore-scripts")))
                .as("npm install; see %s", log)
                .isTrue();
    }

    @Test
    void it_passes_on_the_embedded_broker() throws Exception {
        ExamplesTest.test(List.of(PROJECT), "-Pnodejs");
    }

    @Test
    @Tag("rabbitmq")
    void it_passes_on_a_real_rabbitmq() throws Exception {
        ExamplesTest.test(
                List.of(PROJECT),
                "-Pnodejs",
                "-Drabbitmq=" + RabbitNode.shared().uri());
    }
}
