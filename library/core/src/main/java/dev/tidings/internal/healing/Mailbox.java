package dev.tidings.internal.healing;

import dev.tidings.BrokerRefusalException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.SideChannel;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One temporary queue of the side channel, and the refusals that its owner has met. A chore uses it; any thread may ask
 * for the {@link #refusal}.
 */
final class Mailbox {

    private static final Logger log = LoggerFactory.getLogger("dev.tidings.Tidings");

    /** A dropped ask or answer is repeated. */
    private static final int MOST_BYTES = 16 << 20;

    /** Each refusal is an error in the broker's log. */
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(30);

    private static final String LISTENING = "";

    private final Broker broker;
    private final Set<String> exchanges;
    private final String key;
    private final Environment environment;
    private final Queue<Letter> letters = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();

    /** By exchange. */
    private final Map<String, Refusal> refusals = new ConcurrentSkipListMap<>();

    private volatile Runnable wake = () -> {};
    private SideChannel.@Nullable Listener listener;

    /** @param at the {@code nanoTime} of its arrival */
    @SuppressWarnings("ArrayRecordComponent") // it is decoded once
    record Letter(String exchange, byte[] body, long at) {}

    private record Refusal(String reason, long at) {}

    Mailbox(Broker broker, Set<String> exchanges, String key, Environment environment) {
        this.broker = broker;
        this.exchanges = exchanges;
        this.key = key;
        this.environment = environment;
    }

    void whenLetter(Runnable wake) {
        this.wake = wake;
    }

    Set<String> exchanges() {
        return exchanges;
    }

    String key() {
        return key;
    }

    /** Returns whether letters can arrive now. */
    boolean open() {
        if (!broker.takesMessages()) return false;
        if (listener == null) listener = broker.admin().sideChannel().listener(exchanges, key, this::receive);
        return Boolean.TRUE.equals(unlessRefused(LISTENING, listener::connect));
    }

    private void receive(String exchange, byte[] body) {
        if (bytes.get() > MOST_BYTES) return;
        bytes.addAndGet(body.length);
        letters.add(new Letter(exchange, body, environment.nanoTime()));
        wake.run();
    }

    @Nullable
    Letter next() {
        var letter = letters.poll();
        if (letter != null) bytes.addAndGet(-letter.body().length);
        return letter;
    }

    boolean isEmpty() {
        return letters.isEmpty();
    }

    /** Returns false only if the body is too large. A letter that cannot leave for another reason is lost. */
    boolean send(String exchange, String to, byte[] body) {
        return !Boolean.FALSE.equals(
                unlessRefused(exchange, () -> broker.admin().sideChannel().send(exchange, to, body)));
    }

    private @Nullable Boolean unlessRefused(String exchange, BooleanSupplier call) {
        var last = refusals.get(exchange);
        if (last != null && environment.nanoTime() - last.at() < AFTER_REFUSAL.toNanos()) return null;
        try {
            boolean answer = call.getAsBoolean();
            refusals.remove(exchange);
            return answer;
        } catch (BrokerRefusalException e) {
            refusals.put(exchange, new Refusal(LogText.of(e.getMessage()), environment.nanoTime()));
        } catch (UnavailableException e) { // other parts report the outage
            log.debug("side channel not available, exchange={}: {}", exchange, e.getMessage());
        }
        return null;
    }

    /** Returns the broker's reason, or null. */
    @Nullable
    String refusal() {
        return refusals.values().stream().map(Refusal::reason).findFirst().orElse(null);
    }

    /** Returns the exchanges to which the broker has refused a letter. */
    Set<String> refusedExchanges() {
        var names = new TreeSet<>(refusals.keySet());
        names.remove(LISTENING);
        return names;
    }

    void close() {
        if (listener != null) listener.close();
        listener = null;
        refusals.clear();
    }
}
