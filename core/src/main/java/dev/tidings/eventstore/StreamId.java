package dev.tidings.eventstore;

import dev.tidings.AttributeRules;
import dev.tidings.internal.text.KeyText;
import java.util.regex.Pattern;

/**
 * The name of a stream, which holds all events of one thing, such as an order.
 *
 * @param type a lower-case word such as {@code order}: up to 100 letters, digits and hyphens
 * @param id 1 to 255 characters without control characters, such as the number of the order
 */
public record StreamId(String type, String id) {

    private static final Pattern TYPE = Pattern.compile("[a-z][a-z0-9-]{0,99}");

    public StreamId {
        if (!TYPE.matcher(type).matches())
            throw new IllegalArgumentException(
                    "The type of a stream is a lower-case word such as order, also with digits and hyphens.");
        if (!AttributeRules.isSubject(id))
            throw new IllegalArgumentException(
                    "The id of a stream has 1 to 255 characters, and no control characters.");
    }

    /**
     * Returns the name of a stream. The id is the {@code toString} of the object.
     *
     * @throws IllegalArgumentException if this text is a hash code, or depends on the order of a set
     */
    public static StreamId of(String type, Object id) {
        var fault = KeyText.faultOf(id);
        if (fault != null) throw new IllegalArgumentException("The id of stream " + type + " is unfit: " + fault + ".");
        return new StreamId(type, id.toString());
    }

    /** Returns type and id, such as {@code order/4711}. */
    @Override
    public String toString() {
        return type + "/" + id;
    }
}
