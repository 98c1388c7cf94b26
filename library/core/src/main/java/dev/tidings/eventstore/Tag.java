package dev.tidings.eventstore;

import dev.tidings.AttributeRules;
import dev.tidings.internal.text.KeyText;
import java.util.regex.Pattern;

/**
 * A label for a thing that an event is about, such as a course. A {@link Boundary} finds events by their tags.
 *
 * @param name a lower-case word such as {@code course}: up to 100 letters, digits and hyphens
 * @param value 1 to 255 characters without control characters, such as the id of the course
 */
public record Tag(String name, String value) {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,99}");

    public Tag {
        if (!NAME.matcher(name).matches())
            throw new IllegalArgumentException(
                    "The name of a tag is a lower-case word such as course, also with digits and hyphens.");
        if (!AttributeRules.isSubject(value))
            throw new IllegalArgumentException(
                    "The value of tag " + name + " has 1 to 255 characters, and no control characters.");
    }

    /**
     * Returns a tag. Its value is the {@code toString} of the object.
     *
     * @throws IllegalArgumentException if this text is a hash code, or depends on the order of a set
     */
    public static Tag of(String name, Object value) {
        var fault = KeyText.faultOf(value);
        if (fault != null) throw new IllegalArgumentException("The value of tag " + name + " is unfit: " + fault + ".");
        return new Tag(name, value.toString());
    }

    /** Returns name and value, such as {@code course:history-101}. */
    @Override
    public String toString() {
        return name + ":" + value;
    }
}
