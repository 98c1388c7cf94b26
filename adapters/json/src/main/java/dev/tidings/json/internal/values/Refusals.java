package dev.tidings.json.internal.values;

import dev.tidings.ConfigurationException;
import dev.tidings.Limits;
import dev.tidings.Personal;
import dev.tidings.TidingsException;
import dev.tidings.internal.records.Marks;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.InvalidNullException;
import tools.jackson.databind.exc.ValueInstantiationException;

/**
 * Refusals for Jackson's exceptions. Jackson quotes the text, which may hold personal data, so a refusal contains
 * neither its message nor the exception.
 */
public final class Refusals {

    private static final int LONGEST_PATH = 256;

    private static final String AFTER_ERASURE = ". After an erasure it gets \"" + Personal.ERASED
            + "\" for a personal text, and null for other personal data. Accept these, or choose a valid text with"
            + " @Personal(erased = …)";

    private Refusals() {}

    /** Returns the refusal of a body that is not one JSON document within the limits. */
    public static InvalidMessageException unreadable(JacksonException e, JsonParser parser, Limits limits) {
        var tooMuch = e instanceof StreamConstraintsException;
        if (tooMuch && parser.streamReadContext().getNestingDepth() > limits.maxDepth())
            return new InvalidMessageException(
                    Reason.TOO_DEEP, "the body nests deeper than " + limits.maxDepth() + " levels");
        var at = parser.currentLocation();
        return new InvalidMessageException(
                Reason.MALFORMED,
                (tooMuch
                                ? "the body has a value that is too long"
                                : "the body is not one well-formed JSON document with unique names")
                        + ": line " + at.getLineNr() + ", column " + at.getColumnNr());
    }

    /** Returns the refusal of data that does not fit the record. */
    public static RuntimeException unfit(JacksonException e, Class<?> dataClass, String place) {
        if (e instanceof InvalidDefinitionException)
            return new ConfigurationException(
                    dataClass.getName() + " cannot be read from JSON: " + e.getOriginalMessage() + ". See "
                            + path(place, e)
                            + ". An abstract type needs @JsonTypeInfo(use = JsonTypeInfo.Id.NAME), a class a @JsonCreator.",
                    e);
        return new InvalidMessageException(
                Reason.INVALID_DATA,
                "the data does not fit " + dataClass.getSimpleName() + ": " + path(place, e) + " " + what(e));
    }

    public static InvalidMessageException misread(Class<?> dataClass, String place) {
        return new InvalidMessageException(
                Reason.INVALID_DATA,
                "the data does not fit " + dataClass.getSimpleName() + ": " + place + " is nested differently");
    }

    private static String what(JacksonException e) {
        return switch (e) {
            case InvalidDataException own -> own.getOriginalMessage();
            case InvalidNullException missing -> "is null or missing";
            case ValueInstantiationException refused ->
                "is refused by its constructor"
                        + (refused.getCause() == null
                                ? ""
                                : " (" + refused.getCause().getClass().getSimpleName() + ")")
                        + (hasPersonalComponent(refused.getType().getRawClass()) ? AFTER_ERASURE : "");
            case InvalidFormatException wrong ->
                "is not a valid " + wrong.getTargetType().getSimpleName();
            case InputCoercionException number
            when number.getInputType() != null && number.getInputType().isNumeric() ->
                "is out of the range of its type";
            default -> "is missing, or of another JSON type";
        };
    }

    /**
     * Throws the exception of Tidings that Jackson has wrapped, if there is one, such as an outage of the database with
     * the keys.
     */
    public static void throwOwn(JacksonException e) {
        if (e.getCause() instanceof TidingsException cause) throw cause;
    }

    /** Returns the path of the object or array that a parser is in. */
    static String containerOf(TokenStreamContext inner) {
        var steps = new ArrayDeque<String>();
        for (var at = inner.getParent(); at != null && !at.inRoot(); at = at.getParent())
            steps.addFirst(at.inArray() ? "[" + at.getCurrentIndex() + "]" : "." + Quoted.bare(at.currentName()));
        var path = "$" + String.join("", steps);
        return path.length() > LONGEST_PATH ? path.substring(0, LONGEST_PATH) + "..." : path;
    }

    /** Returns a path such as {@code $.data.lines[2].sku}. Below a record with personal data, it omits the keys of maps. */
    public static String path(String place, JacksonException e) {
        var path = new StringBuilder(place);
        var mayBePersonal = false;
        for (var step : e.getPath()) {
            if (path.length() > LONGEST_PATH) return path.append("...").toString();
            var owner = ownerOf(step);
            if (step.getPropertyName() == null)
                path.append('[').append(step.getIndex()).append(']');
            else if (mayBePersonal && Map.class.isAssignableFrom(owner)) path.append(".*");
            else path.append('.').append(Quoted.bare(step.getPropertyName()));
            mayBePersonal |= hasPersonalComponent(owner);
        }
        return path.toString();
    }

    private static Class<?> ownerOf(JacksonException.Reference step) {
        return switch (step.from()) {
            case null -> Object.class;
            case Class<?> type -> type;
            case Object value -> value.getClass();
        };
    }

    private static boolean hasPersonalComponent(Class<?> type) {
        return type.isRecord()
                && Arrays.stream(type.getRecordComponents()).anyMatch(each -> Marks.has(each, Personal.class));
    }
}
