package dev.tidings.torture.change;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.torture.bank.WorkerSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/** A process in which instances start and stop on request, because a JVM for each would take most of a run's time. */
public final class Host {

    static final JsonMapper JSON = new JsonMapper();

    private static final Logger log = LoggerFactory.getLogger(Host.class);

    private final WorkerSettings settings;
    private final Map<String, Pools> poolsByService = new ConcurrentHashMap<>();
    private final Map<String, Tidings> instances = new ConcurrentHashMap<>();

    /** @param version the one that the instance must run; null stops it */
    record Request(
            String service, String instance, @Nullable Version version) {}

    /** @param failure why the instance has not started */
    record Reply(@Nullable String failure, List<Trouble> troubles) {}

    private Host(WorkerSettings settings) {
        this.settings = settings;
    }

    public static void main(String[] words) throws IOException {
        var settings = WorkerSettings.parse(words);
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.port()), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", new Host(settings)::answer);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var body = JSON.writeValueAsBytes(reply(JSON.readValue(exchange.getRequestBody(), Request.class)));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Reply reply(Request request) {
        try {
            return new Reply(null, perform(request));
        } catch (RuntimeException e) {
            log.warn("request failed: {}", request, e);
            return new Reply(e.toString(), List.of());
        }
    }

    private List<Trouble> perform(Request request) {
        var name = request.instance();
        var version = request.version();
        var running = instances.get(name);
        if (version == null) {
            instances.remove(name);
            if (running != null) running.close();
        } else if (running == null) {
            var own = new WorkerSettings(name, settings.broker(), settings.database(), 0);
            var service = request.service();
            var pools = poolsByService.computeIfAbsent(service, unused -> new Pools());
            instances.put(
                    name,
                    new Application(service, version).start(own.client(service, pools::of), pools.of(own.database())));
        } else return running.troubles();
        return List.of();
    }
}
