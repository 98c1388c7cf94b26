package dev.tidings.torture.change;

import dev.tidings.Trouble;
import dev.tidings.torture.world.WorkerProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The instances of one service, the oldest first, as an orchestrator keeps them. Used by one thread at a time. */
final class Fleet {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String service;
    private final List<WorkerProcess> hosts;
    private final List<Instance> instances = new ArrayList<>();
    private int starts;

    private record Instance(String name, Version version, WorkerProcess host) {}

    Fleet(String service, List<WorkerProcess> hosts) {
        this.service = service;
        this.hosts = hosts;
    }

    int size() {
        return instances.size();
    }

    /** Returns why the start was refused, or null. */
    @Nullable
    String start(Version version) {
        starts++;
        var instance = new Instance(
                service + "-" + starts, version, hosts.get(Math.floorMod(service.hashCode() + starts, hosts.size())));
        var refusal = ask(instance, version).failure();
        if (refusal == null) instances.add(instance);
        return refusal;
    }

    void stopOldest() {
        require(instances.removeFirst(), null);
    }

    void stopNewest() {
        require(instances.removeLast(), null);
    }

    void stopAll() {
        while (size() > 0) stopOldest();
    }

    /** Sends SIGKILL to the process of the newest instance. Instances of other services die with it. */
    void crash() throws IOException {
        var host = instances.getLast().host();
        synchronized (host) {
            host.kill();
            host.start();
        }
    }

    /** Also starts the instances again that have died. */
    List<Trouble> troubles() {
        return instances.stream()
                .flatMap(each -> require(each, each.version()).stream())
                .distinct()
                .toList();
    }

    private List<Trouble> require(Instance instance, @Nullable Version version) {
        var reply = ask(instance, version);
        if (reply.failure() != null) throw new IllegalStateException(instance.name() + " failed: " + reply.failure());
        return reply.troubles();
    }

    /** Repeats the request while the process is down. */
    private Host.Reply ask(Instance instance, @Nullable Version version) {
        var body = Host.JSON.writeValueAsString(new Host.Request(service, instance.name(), version));
        var request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + instance.host().port()))
                .timeout(PATIENCE)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        var reply = History.within(PATIENCE)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> HTTP.send(request, HttpResponse.BodyHandlers.ofString())
                                .body(),
                        Objects::nonNull);
        return Host.JSON.readValue(reply, Host.Reply.class);
    }
}
