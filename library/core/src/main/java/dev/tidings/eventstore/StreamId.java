package dev.tidings.eventstore;

import dev.tidings.AttributeRules;
import dev.tidings.internal.text.KeyText;

/**
 * The name of a stream, which holds all events of one thing, such as an order.
 *
 * @param type a lower-case word such as {@code order}: up to 100 letters, digits and hyphens
 * @param id 1 to 255 characters without control characters, such as the number of the order
 */
public record StreamId(String type, String id) {

    public StreamId {
        if (!isType(type))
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

    /** Runs for each event that is read. A pattern would take a twentieth of a projection's time. */
    private static boolean isType(String type) {
        if (type.isEmpty() || type.length() > 100) return false;
        for (int i = 0; i < type.length(); i++) {
            char c = type.charAt(i);
            boolean fits = (c >= 'a' && c <= 'z') || (i > 0 && (c == '-' || (c >= '0' && c <= '9')));
            if (!fits) return false;
        }
        return true;
    }

    /** Returns type and id, such as {@code order/4711}. */
    @Override
    public String toString() {
        return type + "/" + id;
    }
}
