package dev.tidings.torture.process;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The server of an embedded database, found through the files in its directory. */
public record PostgresFiles(Path directory) {

    /** Kills the postmaster and its children, and returns when they have ended. */
    public void killServer() throws IOException {
        var postmaster = postmaster();
        if (postmaster.isEmpty()) return;
        // A child that began after the list was made would keep the shared memory, and prevent the next start.
        new ProcessBuilder("kill", "-STOP", String.valueOf(postmaster.get().pid()))
                .start()
                .onExit()
                .join();
        var server = new ArrayList<>(postmaster.get().children().toList());
        server.addFirst(postmaster.get()); // first, so that it does not restart the others
        server.forEach(ProcessHandle::destroyForcibly);
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> server.stream().noneMatch(ProcessHandle::isAlive));
    }

    /** Ends all sessions and the server, which first sends all changes to its standby. */
    void stopServer() throws IOException, InterruptedException {
        var postmaster = postmaster().orElseThrow();
        send("-INT", List.of(postmaster));
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> !postmaster.isAlive());
    }

    Path data() {
        return directory.resolve("data");
    }

    /**
     * Signals the postmaster first, so that no new child is missed.
     *
     * @param signal such as {@code -STOP}
     */
    public void signalServer(String signal) throws IOException, InterruptedException {
        var postmaster = postmaster();
        if (postmaster.isEmpty()) return;
        send(signal, List.of(postmaster.get()));
        send(signal, postmaster.get().children().toList());
    }

    private static void send(String signal, List<ProcessHandle> processes) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("kill", signal));
        processes.forEach(process -> command.add(String.valueOf(process.pid())));
        if (command.size() > 2) new ProcessBuilder(command).start().waitFor(); // fails if a process has just ended
    }

    boolean isRunning() throws IOException {
        return postmaster().isPresent();
    }

    /**
     * Also checks the arguments: the file survives a killed server, and another program may have the process id by now.
     */
    private Optional<ProcessHandle> postmaster() throws IOException {
        if (!Files.exists(directory)) return Optional.empty();
        var data = directory.toRealPath().resolve("data");
        var pid = data.resolve("postmaster.pid");
        if (!Files.exists(pid)) return Optional.empty();
        return ProcessHandle.of(
                        Long.parseLong(Files.readAllLines(pid).getFirst().strip()))
                .filter(process -> process.info().arguments().stream()
                        .anyMatch(words -> List.of(words).contains(data.toString())));
    }
}
