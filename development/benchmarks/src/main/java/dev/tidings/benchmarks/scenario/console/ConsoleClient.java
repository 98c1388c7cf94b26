package dev.tidings.benchmarks.scenario.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Load;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.json.JsonMapper;

/** An operator's requests, as a browser sends them. A page without its data is an error. Thread-safe. */
final class ConsoleClient {

    private static final Pattern POLLS = Pattern.compile("hx-trigger=\"every (\\d+)(m?s)");

    /** A page polls faster than this only while it waits for a sample. */
    private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(1);

    private final URI root;
    private final String token;
    private final String cookie;

    ConsoleClient(URI root, String token) throws IOException {
        this.root = root;
        this.token = token;
        var login = open(createLink());
        this.cookie = requireNonNull(login.getHeaderField("Set-Cookie")).split(";", 2)[0];
    }

    /** Makes the next sample due, as each action does. */
    void act() throws IOException {
        createLink();
    }

    private URI createLink() throws IOException {
        var request = open(root.resolve("api/v1/login-links"));
        request.setRequestProperty("Authorization", "Bearer " + token);
        request.setRequestProperty("Content-Type", "application/json");
        request.setDoOutput(true);
        request.getOutputStream().write("{\"name\": \"bench\", \"role\": \"operator\"}".getBytes(UTF_8));
        return URI.create(
                JsonMapper.shared().readTree(body(request)).path("link").asString());
    }

    /** Returns when the page has its data. Until then it asks again, because a sample may be under way. */
    void load(ConsolePage page) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + Load.PATIENCE.toNanos();
        for (var html = get(page, false); isWaiting(html) || !hasData(page, html); html = get(page, false)) {
            if (System.nanoTime() > deadline) throw withoutData(page, html);
            Thread.sleep(20);
        }
    }

    /** Refreshes an open page, and returns the time after which the page would do so again. */
    Duration poll(ConsolePage page) throws IOException {
        var html = get(page, true);
        if (!isWaiting(html) && !hasData(page, html)) throw withoutData(page, html);
        return interval(html).orElseThrow(() -> new BenchException("The page " + page.name() + " does not poll."));
    }

    private String get(ConsolePage page, boolean isPoll) throws IOException {
        var request = open(root.resolve("./" + page.address()));
        request.setRequestProperty("Cookie", cookie);
        request.setRequestProperty("Accept-Encoding", "gzip");
        if (isPoll) request.setRequestProperty("HX-Request", "true");
        return body(request).replace("<wbr>", "");
    }

    private static boolean hasData(ConsolePage page, String html) {
        return html.contains(page.proof()) && !html.contains(" outage ") && !html.contains("cannot be checked");
    }

    private static BenchException withoutData(ConsolePage page, String html) {
        return new BenchException("The page " + page.name() + " has an outage, or lacks \"" + page.proof() + "\":"
                + html.replaceAll("<[^>]*>", " ").replaceAll("\\s+", " "));
    }

    private static boolean isWaiting(String html) {
        return interval(html).filter(it -> it.compareTo(SHORTEST_INTERVAL) < 0).isPresent();
    }

    private static Optional<Duration> interval(String html) {
        return POLLS.matcher(html)
                .results()
                .map(every -> Duration.ofMillis(
                        Long.parseLong(every.group(1)) * (every.group(2).equals("s") ? 1_000 : 1)))
                .min(Comparator.naturalOrder());
    }

    private static HttpURLConnection open(URI address) throws IOException {
        var request = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
        request.setInstanceFollowRedirects(false);
        request.setReadTimeout((int) Load.PATIENCE.toMillis());
        return request;
    }

    private static String body(HttpURLConnection request) throws IOException {
        if (request.getResponseCode() != HttpURLConnection.HTTP_OK)
            throw new BenchException("The console answered " + request.getResponseCode() + " to " + request.getURL());
        try (var sent = request.getInputStream();
                var body = "gzip".equals(request.getContentEncoding()) ? new GZIPInputStream(sent) : sent) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }
}
