package dev.tidings.testkit.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release-tools")
class FreePortTest {

    /** Enough ports for a collision, if processes only checked for listeners. */
    private static final int MANY = 500;

    @Test
    void no_port_is_reserved_twice() throws Exception {
        var other = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Other.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            // The other process still holds its ports, because it runs until its input ends.
            var there = other.inputReader().lines().limit(MANY).toList();
            var here = take();

            assertThat(there).hasSize(MANY).doesNotHaveDuplicates();
            assertThat(here).doesNotHaveDuplicates().doesNotContainAnyElementsOf(there);
        } finally {
            other.destroyForcibly().waitFor();
        }
    }

    @Test
    void a_port_in_use_is_detected() throws IOException {
        var taken = FreePort.take();
        assertThat(FreePort.isListenedTo(taken)).isFalse();

        try (var listener = new ServerSocket(taken, 1, InetAddress.getLoopbackAddress())) {
            assertThat(FreePort.isListenedTo(listener.getLocalPort())).isTrue();
        }
    }

    private static List<String> take() {
        return Stream.generate(FreePort::take).limit(MANY).map(String::valueOf).toList();
    }

    static final class Other {

        @SuppressWarnings("SystemOut")
        public static void main(String[] arguments) throws IOException {
            take().forEach(System.out::println);
            System.in.read();
        }
    }
}
