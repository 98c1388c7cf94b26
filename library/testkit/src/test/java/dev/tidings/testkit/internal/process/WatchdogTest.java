package dev.tidings.testkit.internal.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release-tools")
class WatchdogTest {

    @Test
    void a_child_ends_when_its_jvm_is_killed() throws Exception {
        var jvm = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Parent.class.getName())
                .start();
        var child =
                ProcessHandle.of(Long.parseLong(jvm.inputReader().readLine())).orElseThrow();
        try {
            assertThat(child.info().command()).isPresent();

            jvm.destroyForcibly();

            await().until(() -> child.info().command().isEmpty()); // also true for a zombie that nobody collects
        } finally {
            jvm.destroyForcibly();
            child.destroyForcibly();
        }
    }

    static final class Parent {

        private Parent() {}

        public static void main(String[] arguments) throws Exception {
            var child = new ProcessBuilder("sleep", "900").start();
            Watchdog.over(child);
            System.out.println(child.pid());
            child.waitFor();
        }
    }
}
