package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds out settings of an existing queue or exchange. AMQP cannot read them, but RabbitMQ names the first difference
 * when it refuses a declaration. Each refusal is a line in the broker's log, so use this only where a guarantee depends
 * on it.
 */
final class DeclarationProbe {

    private static final String SINGLE = "x-single-active-consumer";

    /** RabbitMQ compares fewer settings than this. */
    private static final int MOST_QUESTIONS = 32;

    private static final Pattern DIFFERENCE = Pattern.compile(
            "inequivalent arg '([^']+)' .* but current is (?:none|(?:the value )?'(.*?)'(?: of type '(\\w+)')?)$");

    private DeclarationProbe() {}

    /** An existing part lacks a setting that Tidings needs, or the broker does not show it. */
    static final class UnfitException extends IOException {

        private static final long serialVersionUID = 1;

        UnfitException(String reason) {
            super(reason);
        }
    }

    /**
     * Declares the queue again and again, each time with one more of its settings, until the broker names
     * {@value #SINGLE}. The declaration has an invalid value for that argument, so it never creates a queue.
     */
    static void requireSingleActiveConsumer(Connection connection, String queue) throws IOException {
        var arguments = new HashMap<String, Object>(Map.of(SINGLE, 0));
        var flags = new HashMap<>(Map.of("durable", true, "auto_delete", false));
        var answer = "";
        for (int i = 0; i < MOST_QUESTIONS; i++) {
            boolean durable = flags.getOrDefault("durable", true);
            boolean autoDelete = flags.getOrDefault("auto_delete", false);
            answer =
                    conflict(connection, channel -> channel.queueDeclare(queue, durable, false, autoDelete, arguments));
            var difference = DIFFERENCE.matcher(answer);
            if (!difference.find()) break;
            var name = difference.group(1);
            var value = difference.group(2);
            if (name.equals(SINGLE)) {
                if ("true".equals(value)) return;
                throw new UnfitException("the queue has no single active consumer");
            }
            if (value == null || arguments.containsKey(name)) break;
            if (flags.containsKey(name)) flags.put(name, Boolean.valueOf(value));
            else arguments.put(name, typed(value, difference.group(3)));
        }
        throw new UnfitException("the broker does not show whether the queue has a single active consumer"
                + (answer.isEmpty() ? "" : " (" + answer + ")"));
    }

    private static Object typed(String value, @Nullable String type) {
        if ("bool".equals(type)) return Boolean.valueOf(value);
        boolean isNumber = type != null && !type.equals("longstr") && value.matches("-?\\d{1,18}");
        return isNumber ? Long.valueOf(value) : value;
    }

    /** Does nothing if the user may not configure the exchange, because a binding does not need this permission. */
    static void requireNotDirect(Connection connection, String exchange) throws IOException {
        String answer;
        try {
            answer =
                    conflict(connection, channel -> channel.exchangeDeclare(exchange, BuiltinExchangeType.TOPIC, true));
        } catch (IOException e) {
            var refusal = Refusal.of(e);
            if (refusal != null && refusal.code() == AMQP.ACCESS_REFUSED) return;
            throw e;
        }
        var difference = DIFFERENCE.matcher(answer);
        if (difference.find() && difference.group(1).equals("type") && "direct".equals(difference.group(2)))
            throw new UnfitException("a direct exchange does not match patterns");
    }

    private interface Declaration {
        void on(Channel channel) throws IOException;
    }

    /** Returns the broker's text about the difference; empty if it accepts the declaration. */
    private static String conflict(Connection connection, Declaration declaration) throws IOException {
        var channel = Channels.open(connection);
        try {
            declaration.on(channel);
            return "";
        } catch (IOException e) {
            var refusal = Refusal.of(e);
            if (refusal == null || refusal.code() != AMQP.PRECONDITION_FAILED) throw e;
            return refusal.reason();
        } finally {
            channel.abort();
        }
    }
}
