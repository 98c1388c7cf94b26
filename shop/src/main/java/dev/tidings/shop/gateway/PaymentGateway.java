package dev.tidings.shop.gateway;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tidings.shop.gateway.GatewayBooks.Entry;
import dev.tidings.shop.service.ServiceStartException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Simulated payment gateway on loopback: {@code POST /charges} and {@code POST /refunds} with an
 * {@code Idempotency-Key}, {@code GET /books}, {@code GET} and {@code PUT /faults}. Keeps its books in memory.
 *
 * <p>Three payment methods always behave the same: {@code card-declined} is declined. {@code card-of-a-slow-bank} is
 * charged, but only a repeated request gets an answer in time. {@code card-of-a-stubborn-bank} is as slow, and also
 * refuses the first refund.
 */
public final class PaymentGateway implements AutoCloseable {

    /** Default port. */
    public static final int PORT = 3006;

    private static final Logger log = LoggerFactory.getLogger(PaymentGateway.class);
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final int MAX_BYTES = 8 * 1024;
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9-]{1,100}");
    private static final String DECLINED = "card-declined";
    private static final String SLOW_BANK = "card-of-a-slow-bank";
    private static final String STUBBORN_BANK = "card-of-a-stubborn-bank";

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final GatewayBooks books = new GatewayBooks();
    private final Set<String> refundsToRefuse = ConcurrentHashMap.newKeySet();
    private volatile GatewayFaults faults = GatewayFaults.NONE;

    private PaymentGateway(int port) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
    }

    /**
     * Starts the gateway.
     *
     * @param port 0 for any free port
     * @throws ServiceStartException if the port is taken
     */
    public static PaymentGateway start(int port) {
        try {
            var gateway = new PaymentGateway(port);
            gateway.server.start();
            return gateway;
        } catch (IOException e) {
            throw new ServiceStartException(
                    "payment-gateway cannot start on port " + port + ": " + e.getMessage()
                            + ". Stop the program that uses it, or set SERVER_PORT.",
                    e);
        }
    }

    public int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }

    private record Answer(int status, Object body) {}

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var answer = answer(exchange);
            var bytes = JSON.writeValueAsBytes(answer.body());
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(answer.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Answer answer(HttpExchange exchange) throws IOException, InterruptedException {
        try {
            var path = exchange.getRequestURI().getPath();
            return switch (exchange.getRequestMethod() + " " + path) {
                case "POST /charges" -> effect(exchange, this::charge);
                case "POST /refunds" -> effect(exchange, this::refund);
                case "GET /books" -> new Answer(200, Map.of("entries", books.entries()));
                case "GET /faults" -> new Answer(200, faults);
                case "PUT /faults" -> put(exchange);
                default -> refused(404, "There is no " + path + " here.");
            };
        } catch (IllegalArgumentException | JacksonException e) {
            return refused(400, String.valueOf(e.getMessage()));
        }
    }

    private static Answer refused(int status, String reason) {
        return new Answer(status, Map.of("reason", reason));
    }

    private Answer put(HttpExchange exchange) throws IOException {
        var merged = new LinkedHashMap<String, Object>();
        JSON.<JsonNode>valueToTree(GatewayFaults.NONE)
                .properties()
                .forEach(each -> merged.put(each.getKey(), each.getValue()));
        body(exchange).properties().forEach(each -> {
            if (merged.put(each.getKey(), each.getValue()) == null)
                throw new IllegalArgumentException("unknown fault " + each.getKey());
        });
        var changed = JSON.convertValue(merged, GatewayFaults.class);
        faults = changed;
        log.info("faults changed: {}", changed);
        return new Answer(200, changed);
    }

    private interface Effect {
        Answer on(String key, JsonNode body);
    }

    /** Applies an effect, with the simulated faults before or after it. */
    private Answer effect(HttpExchange exchange, Effect effect) throws IOException, InterruptedException {
        var key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
        if (key == null || !KEY.matcher(key).matches())
            return refused(400, "Idempotency-Key must be up to 100 letters, digits and hyphens.");
        var body = body(exchange);
        var wrong = faults; // a concurrent change must not affect this request
        var lot = ThreadLocalRandom.current();
        if (lot.nextDouble() < wrong.slow()) TimeUnit.MILLISECONDS.sleep(wrong.slowMillis());
        boolean error = lot.nextDouble() < wrong.error();
        boolean hang = lot.nextDouble() < wrong.hang() || isFirstOfSlowBank(key, body);
        boolean before = lot.nextBoolean() && !isFirstOfSlowBank(key, body);
        if (error && before) return refused(500, "simulated fault");
        if (hang && before) TimeUnit.MILLISECONDS.sleep(wrong.hangMillis());
        var answer = effect.on(key, body);
        if (error) return refused(500, "simulated fault");
        if (hang && !before) TimeUnit.MILLISECONDS.sleep(wrong.hangMillis());
        return answer;
    }

    private boolean isFirstOfSlowBank(String key, JsonNode body) {
        var method = body.path("method").asString("");
        return (method.equals(SLOW_BANK) || method.equals(STUBBORN_BANK)) && books.attempts(key) == 0;
    }

    private Answer charge(String key, JsonNode body) {
        var method = body.path("method").asString("");
        if (!body.path("amount").isIntegralNumber() || method.isEmpty())
            return refused(400, "amount must be a whole number, method a text.");
        var decline = method.equals(DECLINED) || isChosen(key, faults.decline()) ? "insufficient funds" : null;
        if (method.equals(STUBBORN_BANK) && books.attempts(key) == 0) refundsToRefuse.add(key);
        var entry = books.charge(key, body.path("amount").longValue(), decline);
        return switch (entry.state()) {
            case CHARGED, REFUNDED -> new Answer(201, described(entry));
            case DECLINED -> refused(402, entry.reason());
            case VOIDED -> refused(409, entry.reason());
        };
    }

    private Answer refund(String key, JsonNode body) {
        if (refundsToRefuse.remove(key)) return refused(422, "the bank wants to be asked again");
        if (isChosen(key, faults.refuseRefunds())) return refused(422, "this card takes no refunds");
        return new Answer(200, described(books.refund(key)));
    }

    /** Gives the same result for each request with this key. */
    private static boolean isChosen(String key, double share) {
        return Math.floorMod(key.hashCode() * 31, 10_000) < share * 10_000;
    }

    private static Map<String, Object> described(Entry entry) {
        return Map.of("id", entry.id(), "state", entry.state(), "amount", entry.amount());
    }

    private static JsonNode body(HttpExchange exchange) throws IOException {
        var bytes = exchange.getRequestBody().readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES)
            throw new IllegalArgumentException("The body has more than " + MAX_BYTES + " bytes.");
        var json = JSON.readTree(bytes);
        if (!json.isObject()) throw new IllegalArgumentException("The body must be a JSON object.");
        return json;
    }
}
