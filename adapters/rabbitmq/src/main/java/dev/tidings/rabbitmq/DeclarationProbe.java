package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * Finds out settings of an existing exchange. AMQP cannot read them, but RabbitMQ names the first difference
 * when it refuses a declaration. Each refusal is a line in the broker's log, so use this only where a guarantee depends
 * on it.
 */
final class DeclarationProbe {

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
