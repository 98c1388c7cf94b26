package dev.tidings.operations.access;

import dev.tidings.internal.text.KeyPattern;
import dev.tidings.spi.Topology;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client of RabbitMQ's management plug-in. It logs in as the broker's user. */
public final class ManagementPlugin {

    private static final String ALTERNATE = "alternate-exchange";
    private static final int OK = 200;
    private static final Set<Integer> REFUSALS = Set.of(401, 403);
    private static final int NOT_FOUND = 404;

    private final HttpEndpoint address;
    private final BrokerAccess access;

    public ManagementPlugin(HttpEndpoint address, BrokerAccess access) {
        this.address = address;
        this.access = access;
    }

    /** Returns whether the plug-in collects statistics. Without them, it refuses to list consumers. */
    public boolean hasStatistics() throws UnreachableException {
        return !ask("/api/overview").path("disable_stats").asBoolean(false);
    }

    public JsonNode connections() throws UnreachableException {
        return ask("/api/connections");
    }

    /** Returns the consumers in the vhost of the broker's address. */
    public JsonNode consumers() throws UnreachableException {
        return ask("/api/consumers/" + encoded(access.vhost()));
    }

    /** Returns the names and arguments of the queues in the vhost of the broker's address. */
    public JsonNode queues() throws UnreachableException {
        return ask("/api/queues/" + encoded(access.vhost()) + "?columns=name,arguments");
    }

    /** Returns a queue with its policies; null if it does not exist. */
    public @Nullable JsonNode queue(String name) throws UnreachableException {
        var queue = ask("/api/queues/" + encoded(access.vhost()) + "/" + encoded(name));
        return queue.isObject() ? queue : null;
    }

    /**
     * Returns the queues and exchanges that get a message with this routing key from a topic exchange. The names of
     * exchanges end with a slash. Empty if the exchange does not exist.
     */
    public Set<String> boundTo(String exchange, String routingKey) throws UnreachableException {
        var bound = new TreeSet<String>();
        var bindings = ask("/api/exchanges/" + encoded(access.vhost()) + "/" + encoded(exchange) + "/bindings/source");
        for (var binding : bindings) {
            var name = binding.path("destination").asString("");
            if (matches(binding.path("routing_key").asString(""), routingKey))
                bound.add(binding.path("destination_type").asString("").equals("exchange") ? name + "/" : name);
        }
        return bound;
    }

    /** Returns the bindings of a queue; none if it does not exist. One of them is always that of the default exchange. */
    public List<Topology.Binding> bindingsOf(String queue) throws UnreachableException {
        var bindings = new ArrayList<Topology.Binding>();
        for (var each : ask("/api/queues/" + encoded(access.vhost()) + "/" + encoded(queue) + "/bindings"))
            bindings.add(new Topology.Binding(
                    each.path("source").asString(""), each.path("routing_key").asString(""), queue));
        return bindings;
    }

    /** Returns the exchanges that have an alternate exchange, each with the name of that one. */
    public Map<String, String> alternateExchanges() throws UnreachableException {
        var alternates = new TreeMap<String, String>();
        JsonNode policies = null;
        for (var exchange : ask("/api/exchanges/" + encoded(access.vhost()))) {
            var alternate = exchange.path("arguments").path(ALTERNATE).asString("");
            var policy = exchange.path("policy").asString("");
            if (alternate.isEmpty() && !policy.isEmpty()) {
                if (policies == null) policies = ask("/api/policies/" + encoded(access.vhost()));
                for (var each : policies)
                    if (each.path("name").asString("").equals(policy))
                        alternate = each.path("definition").path(ALTERNATE).asString("");
            }
            if (!alternate.isEmpty()) alternates.put(exchange.path("name").asString(""), alternate);
        }
        return alternates;
    }

    /** Returns whether the pattern of a binding matches. A star stands for one word, a hash for any number of words. */
    static boolean matches(String pattern, String routingKey) {
        return new KeyPattern(pattern).overlaps(routingKey);
    }

    private JsonNode ask(String path) throws UnreachableException {
        try {
            var answer = address.at(path).get(Map.of("Authorization", access.basicCredentials()));
            if (answer.status() == OK) return answer.json();
            if (answer.status() == NOT_FOUND
                    && (path.contains("/bindings/") || (path.startsWith("/api/queues/") && isMissing(answer.json()))))
                return JsonMapper.shared().createArrayNode();
            throw unreachable(
                    REFUSALS.contains(answer.status())
                            ? "it refuses this user (HTTP " + answer.status() + ")"
                            : "this is not a management plug-in (HTTP " + answer.status() + ")");
        } catch (IOException e) {
            throw unreachable("nothing answers");
        } catch (JacksonException e) {
            throw unreachable("this is not a management plug-in");
        }
    }

    /** Any web server answers 404. Only the plug-in's own answer says that the queue is missing. */
    private static boolean isMissing(JsonNode answer) {
        return answer.path("error").asString("").equals("Object Not Found");
    }

    private UnreachableException unreachable(String why) {
        return new UnreachableException(
                toString(),
                why,
                "Correct --management, for example http://rabbit.example:15672. The user in TIDINGS_BROKER_URI needs"
                        + " the tag monitoring (rabbitmqctl set_user_tags).");
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Returns the name for findings. */
    @Override
    public String toString() {
        return "management " + address;
    }
}
