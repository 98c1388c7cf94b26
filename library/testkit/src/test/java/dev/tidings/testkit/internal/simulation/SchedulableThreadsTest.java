package dev.tidings.testkit.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release-tools")
class SchedulableThreadsTest {

    /** Needs a JVM of its own, because only the first wait for a socket matters. */
    @Test
    void other_virtual_threads_can_use_sockets_after_a_simulated_one_was_the_first(@TempDir Path directory)
            throws Exception {
        var log = directory.resolve("log");
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--add-opens=java.base/java.lang=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        TwoWaits.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            await().until(() -> !process.isAlive());
            assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    static final class TwoWaits {

        private TwoWaits() {}

        public static void main(String[] arguments) throws Exception {
            var loopback = InetAddress.getLoopbackAddress();
            try (var unused = new ServerSocket(0, 1, loopback);
                    var server = new ServerSocket(0, 1, loopback)) {
                var ready = new LinkedBlockingQueue<Runnable>();
                SchedulableThreads.start(ready::add, "simulated", () -> accept(unused));
                ready.take().run(); // the simulation ends here

                var ordinary = Thread.startVirtualThread(() -> accept(server));
                while (ordinary.getState() != Thread.State.WAITING) Thread.onSpinWait();
                new Socket(loopback, server.getLocalPort()).close();
                ordinary.join();
            }
        }

        private static void accept(ServerSocket server) {
            try {
                server.accept().close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
