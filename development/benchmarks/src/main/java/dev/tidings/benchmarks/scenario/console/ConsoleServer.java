package dev.tidings.benchmarks.scenario.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.console.standalone.StandaloneConsole;
import dev.tidings.operations.services.Services;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;

/**
 * The standalone console, as {@code tidings console} starts it. It reads its settings from standard input, and prints
 * its address. It answers each further line with the bytes of its live heap, and ends with its input.
 */
final class ConsoleServer {

    private ConsoleServer() {}

    public static void main(String[] arguments) throws Exception {
        var answers = System.out;
        System.setOut(System.err); // other output must not be mistaken for an answer
        var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        var services = Services.builder()
                .database(input.readLine(), input.readLine(), input.readLine())
                .broker(input.readLine())
                .build();
        try (var console =
                StandaloneConsole.on(services).port(0).token(input.readLine()).start()) {
            answers.println(console.address());
            var memory = ManagementFactory.getMemoryMXBean();
            while (input.readLine() != null) {
                memory.gc();
                answers.println(memory.getHeapMemoryUsage().getUsed());
            }
        }
        System.exit(0);
    }
}
