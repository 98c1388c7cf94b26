package dev.tidings.internal.codec;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.tidings.Codec;
import dev.tidings.ConfigurationException;
import dev.tidings.Limits;
import dev.tidings.UnavailableException;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.Environment;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageType;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes the bodies of types with a codec, and says what each failure means. Thread-safe. */
public final class Codecs {

    private static final int DEEPEST_CAUSE = 20;

    /** Hides the login in a registry's address. */
    private static final Pattern USER_INFO = Pattern.compile("://\\S*@");

    private final Limits limits;
    private final Environment environment;
    private final Map<Codec<?>, CodecCalls> calls = new ConcurrentHashMap<>();

    public Codecs(Limits limits, Environment environment) {
        this.limits = limits;
        this.environment = environment;
    }

    /**
     * @param headers gets those of the codec
     * @throws UnavailableException if the codec did not reach its registry
     * @throws IllegalArgumentException if it refuses the event
     */
    public byte[] encode(MessageType type, Object event, String exchange, Map<String, Object> headers) {
        var own = new HashMap<String, byte[]>();
        byte[] body;
        try {
            body = call(type, () -> codecOf(type).encode(event, exchange, own));
        } catch (TimeoutException e) {
            throw unavailable(type, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable(type, e);
        } catch (ExecutionException e) {
            var failure = requireNonNullElse(e.getCause(), e);
            if (failure instanceof ConfigurationException wrong) throw wrong;
            if (isOutage(failure)) throw unavailable(type, failure);
            var text = type.name() + ": its codec has failed: " + reasonOf(failure);
            throw new IllegalArgumentException(text, new NotEncodedException(text, failure));
        }
        if (body == null) throw new IllegalArgumentException(type.name() + ": its codec has returned null");
        if (body.length > limits.maxBytes())
            throw new IllegalArgumentException(
                    type.name() + ": the body would have " + body.length + " bytes; the limit is " + limits.maxBytes());
        own.forEach((name, value) -> {
            if (!CodedBody.canCarry(name))
                throw new IllegalArgumentException(type.name() + ": its codec has set the header '" + LogText.of(name)
                        + "', which Tidings cannot carry");
            CodedBody.put(headers, name, value);
        });
        return body;
    }

    /** A refusal has a reason. Apicurio's client reports a refused connection without a message and without a cause. */
    private static boolean isOutage(Throwable failure) {
        return causesOf(failure).anyMatch(IOException.class::isInstance)
                || causesOf(failure).allMatch(each -> each.getMessage() == null);
    }

    private static UnavailableException unavailable(MessageType type, Throwable failure) {
        var text = "publish " + type.name() + ": its codec is not available: " + reasonOf(failure);
        return new UnavailableException(text, new NotEncodedException(text, failure));
    }

    /**
     * @param exchange empty for a message that was sent straight to its queue
     * @throws UndecodableException if a later call may succeed
     * @throws InvalidMessageException if none will
     */
    public Object decode(MessageType type, IncomingMessage incoming, String exchange) throws InterruptedException {
        var topic = exchange.isEmpty() ? type.exchange() : exchange;
        Object event;
        try {
            event = call(
                    type,
                    () -> codecOf(type)
                            .decode(incoming.body().clone(), topic, CodedBody.headersOf(incoming.properties())));
        } catch (TimeoutException e) {
            throw undecodable(type, reasonOf(e), e);
        } catch (ExecutionException e) {
            throw refusalOf(type, requireNonNullElse(e.getCause(), e));
        }
        if (event == null) throw undecodable(type, "it has returned null", null);
        if (!type.javaClass().isInstance(event))
            throw undecodable(
                    type,
                    "it has returned a " + event.getClass().getName() + " instead of a "
                            + type.javaClass().getName()
                            + ". Let it read generated classes, or declare a parent of all classes of " + topic
                            + " with the routing key #",
                    null);
        return event;
    }

    /** A body that claims a huge array must not be tried again and again. */
    private static RuntimeException refusalOf(MessageType type, Throwable failure) {
        if (failure instanceof InvalidMessageException invalid) return invalid;
        var error =
                causesOf(failure).filter(VirtualMachineError.class::isInstance).findFirst();
        if (error.isEmpty()) return undecodable(type, reasonOf(failure), failure);
        return new InvalidMessageException(
                error.get() instanceof StackOverflowError ? Reason.TOO_DEEP : Reason.TOO_LARGE,
                "the codec of " + type.name() + " has failed: " + reasonOf(error.get()),
                failure);
    }

    private static UndecodableException undecodable(MessageType type, String why, @Nullable Throwable cause) {
        return new UndecodableException("the codec of " + type.name() + " cannot read the body: " + why, cause);
    }

    private <R> @Nullable R call(MessageType type, Callable<R> work)
            throws ExecutionException, TimeoutException, InterruptedException {
        return calls.computeIfAbsent(codecOf(type), any -> new CodecCalls(environment))
                .run(work);
    }

    @SuppressWarnings("unchecked") // it gets only objects of its type's class
    private static Codec<Object> codecOf(MessageType type) {
        return (Codec<Object>) requireNonNull(type.codec());
    }

    /** Serializers wrap the registry's answer in general words, so this has the failure and its root cause. */
    private static String reasonOf(Throwable failure) {
        var root = causesOf(failure).toList().getLast();
        var text = Stream.of(failure, root)
                .distinct()
                .map(each ->
                        each.getClass().getSimpleName() + (each.getMessage() == null ? "" : ": " + each.getMessage()))
                .map(each -> each.lines().findFirst().orElse(""))
                .collect(Collectors.joining("; caused by "));
        return LogText.of(USER_INFO.matcher(text).replaceAll("://******@"));
    }

    static Stream<Throwable> causesOf(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(DEEPEST_CAUSE);
    }
}
