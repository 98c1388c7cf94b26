package org.example.scores;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs {@code scores.js}. */
final class NodeService implements AutoCloseable {

    private final Process process;
    private final PrintWriter input;
    private final Thread reader;

    /** Returns when its queue is bound. */
    NodeService(URI broker, String queue, Consumer<UserScored> board) throws IOException {
        process = new ProcessBuilder("node", "scores.js", broker.toString(), queue)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        input = new PrintWriter(process.outputWriter(UTF_8), true);
        BufferedReader output = process.inputReader(UTF_8);
        if (output.readLine() == null) throw new IOException("scores.js has ended. Have you run npm install?");
        reader = Thread.startVirtualThread(() -> output.lines()
                .map(line -> line.split(" ", -1))
                .forEach(words -> board.accept(new UserScored(words[0], Integer.parseInt(words[1])))));
    }

    void score(String user, int points) {
        input.println(user + " " + points);
    }

    /** Returns when it has published its input. */
    @Override
    public void close() {
        input.close();
        try {
            if (!process.waitFor(2, TimeUnit.MINUTES)) process.destroy();
            reader.join();
        } catch (InterruptedException e) {
            process.destroy();
            Thread.currentThread().interrupt();
        }
    }
}
