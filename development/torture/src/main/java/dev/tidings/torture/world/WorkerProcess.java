package dev.tidings.torture.world;

import static org.awaitility.Awaitility.await;

import dev.tidings.torture.process.KillableProcess;
import dev.tidings.torture.proxy.FaultProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A producer or a consumer, with its proxies. Thread-safe. */
public final class WorkerProcess implements AutoCloseable {

    private final String name;
    private final int port;
    private final FaultProxy toBroker;
    private final FaultProxy toDatabase;
    private final KillableProcess process;
    private List<String> options = List.of(); // guarded by this
    private List<String> lasting = List.of(); // guarded by this
    private boolean wanted; // guarded by this
    private boolean paused; // guarded by this
    private int deaths; // guarded by this

    /** @param port HTTP port; 0 if it has none */
    WorkerProcess(String name, int port, FaultProxy toBroker, FaultProxy toDatabase, KillableProcess process) {
        this.name = name;
        this.port = port;
        this.toBroker = toBroker;
        this.toDatabase = toDatabase;
        this.process = process;
    }

    public String name() {
        return name;
    }

    /** Returns the HTTP port; 0 if it has none. */
    public int port() {
        return port;
    }

    public FaultProxy toBroker() {
        return toBroker;
    }

    public FaultProxy toDatabase() {
        return toDatabase;
    }

    public synchronized void start() throws IOException {
        wanted = true;
        process.start(Stream.concat(lasting.stream(), options.stream()).toList());
    }

    synchronized void start(List<String> options) throws IOException {
        this.options = List.copyOf(options);
        start();
    }

    /**
     * Stops the process in order and starts it with other options of the JVM, which then stay. Returns when it has
     * reached the broker.
     */
    public void redeploy(List<String> options) throws IOException, InterruptedException {
        var soon = await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(50));
        stop();
        soon.until(() -> !toBroker.hasConnections());
        start(options);
        soon.until(toBroker::hasConnections);
    }

    /** Sets options of the JVM for all later starts. Deployments keep them. */
    public synchronized void keepOptions(List<String> lasting) {
        this.lasting = List.copyOf(lasting);
    }

    /** Sends SIGKILL. The process stays down until {@link #start}. */
    public synchronized void kill() {
        wanted = false;
        process.kill();
    }

    /** Sends SIGTERM and returns when the process has ended. */
    public synchronized void stop() throws IOException, InterruptedException {
        wanted = false;
        if (paused) goOn();
        process.terminate();
    }

    public synchronized void pause() throws IOException, InterruptedException {
        process.pause();
        paused = true;
    }

    public synchronized void goOn() throws IOException, InterruptedException {
        paused = false;
        process.goOn();
    }

    /** Restarts the process if it died without a fault, as an orchestrator does. */
    synchronized void startIfDied() throws IOException {
        if (!wanted || process.isAlive()) return;
        deaths++;
        start();
    }

    /** Returns how often the process died without a fault. */
    public synchronized int deaths() {
        return deaths;
    }

    @Override
    public void close() {
        process.close();
    }

    @Override
    public String toString() {
        return name();
    }
}
