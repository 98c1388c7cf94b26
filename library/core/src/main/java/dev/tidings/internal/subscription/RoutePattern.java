package dev.tidings.internal.subscription;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.internal.text.LogText;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one exchange whose routing keys match a pattern.
 *
 * @param pattern words separated by dots; {@code *} matches one word, {@code #} any number of words
 */
public record RoutePattern(String exchange, String pattern) {

    /** An AMQP short string. */
    private static final int MOST_BYTES = 255;

    /** The broker takes {@code user*} literally, so such a pattern would match nothing. */
    private static final Pattern WORD = Pattern.compile("[*#]|[^*#\\s\\p{Cntrl}]+");

    /** No name of a type has a colon. */
    private static final String ANNOUNCED = "pattern:";

    /** @throws ConfigurationException if the exchange or the pattern is invalid */
    public static RoutePattern of(String queue, String exchange, String pattern) {
        if (exchange.isBlank() || isTooLong(exchange) || exchange.chars().anyMatch(Character::isISOControl))
            throw new ConfigurationException("Subscription " + queue + ": invalid exchange '" + LogText.of(exchange)
                    + "'. Name the exchange of the messages, such as user.events.");
        for (var word : pattern.split("\\.", -1))
            if (isTooLong(pattern) || !WORD.matcher(word).matches())
                throw new ConfigurationException("Subscription " + queue + ": invalid pattern '" + LogText.of(pattern)
                        + "'. Use up to " + MOST_BYTES + " bytes of words with dots between them. * and # must be whole"
                        + " words, as in user.* or #.");
        return new RoutePattern(exchange, pattern);
    }

    private static boolean isTooLong(String text) {
        return text.getBytes(UTF_8).length > MOST_BYTES;
    }

    /** Returns the pattern of an announcement, or null if it announces a type. */
    public static @Nullable RoutePattern announcedAs(String type) {
        int space = type.indexOf(' ');
        if (!type.startsWith(ANNOUNCED) || space < 0) return null;
        return new RoutePattern(type.substring(space + 1), type.substring(ANNOUNCED.length(), space));
    }

    /** Returns the text that stands for a type in an announcement. */
    public String announced() {
        return ANNOUNCED + pattern + " " + exchange;
    }

    /** Compares the type of a message that was sent straight to its queue, because its routing key is the queue's name. */
    public boolean matches(String exchange, String routingKey, String type) {
        if (exchange.isEmpty()) return new KeyPattern(pattern).matches(type);
        return exchange.equals(this.exchange) && new KeyPattern(pattern).matches(routingKey);
    }

    /** Returns whether some message matches both. */
    public boolean overlaps(RoutePattern other) {
        return exchange.equals(other.exchange) && new KeyPattern(pattern).overlaps(other.pattern);
    }

    @Override
    public String toString() {
        return pattern + " on " + exchange;
    }
}
