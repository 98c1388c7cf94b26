package dev.tidings.postgres.internal.jdbc;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/**
 * The application's JSON in a column of the type {@code jsonb}: the state of a saga, or a reply.
 *
 * <p>PostgreSQL stores {@code 1E+3} as {@code 1000} and {@code -0.0} as {@code 0.0}, which are other values in Java. So
 * the object gets one more member with the original numbers, by JSON Pointer: {@code "tidings:numbers":{"/total":"1E+3"}}.
 */
public final class Jsonb {

    private static final String NUMBERS = "tidings:numbers";

    /** As many as a reader accepts. */
    private static final int MOST_DIGITS = 1000;

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private Jsonb() {}

    /**
     * Returns the text to store.
     *
     * @param what names the data in a refusal
     * @throws IllegalArgumentException if PostgreSQL would refuse or change a value; names its path
     */
    public static String write(String json, String what) {
        var numbers = new LinkedHashMap<String, String>();
        var names = new ArrayDeque<Set<String>>();
        try (var parser = JSON.createParser(ObjectReadContext.empty(), json)) {
            for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
                switch (token) {
                    case START_OBJECT -> names.push(new HashSet<>());
                    case END_OBJECT -> names.pop();
                    case PROPERTY_NAME -> {
                        if (!names.element().add(parser.currentName()))
                            throw refusal(what, parser, "occurs twice, and jsonb would keep one. Rename the other");
                        requireStorable(parser, what);
                    }
                    case VALUE_STRING -> requireStorable(parser, what);
                    case VALUE_NUMBER_FLOAT -> {
                        if (wouldChange(parser, what)) numbers.put(pointer(parser), parser.getString());
                    }
                    default -> {}
                }
            }
        }
        return numbers.isEmpty() ? json : with(numbers, json.strip());
    }

    /** Returns the application's JSON for a stored text. */
    public static String read(String stored) {
        if (!stored.contains(NUMBERS)) return stored;
        var numbers = numbersIn(stored);
        var text = new StringWriter();
        try (var parser = JSON.createParser(ObjectReadContext.empty(), stored);
                var json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            while (parser.nextToken() != null) copy(parser, json, numbers);
        }
        return text.toString();
    }

    private static void requireStorable(JsonParser parser, String what) {
        var text = parser.getString();
        if (StoredText.of(text).equals(text)) return;
        throw refusal(
                what,
                parser,
                (text.indexOf(0) >= 0 ? "has the character NUL" : "has an unpaired surrogate")
                        + ", which PostgreSQL cannot store. Remove it, or use Base64");
    }

    private static boolean wouldChange(JsonParser parser, String what) {
        var text = parser.getString();
        var number = new BigDecimal(text);
        long scale = number.scale();
        if (Math.max(number.precision() - scale, 1) + Math.max(scale, 0) > MOST_DIGITS)
            throw refusal(
                    what,
                    parser,
                    "would have more than " + MOST_DIGITS + " digits in PostgreSQL. Round it, or use a text");
        return scale <= 0 || (number.signum() == 0 && text.startsWith("-"));
    }

    private static String with(Map<String, String> numbers, String json) {
        if (!json.startsWith("{")) return json;
        var member = new StringWriter();
        try (var object = JSON.createGenerator(ObjectWriteContext.empty(), member)) {
            object.writeStartObject();
            numbers.forEach(object::writeStringProperty);
            object.writeEndObject();
        }
        return "{\"" + NUMBERS + "\":" + member + "," + json.substring(1);
    }

    private static Map<String, String> numbersIn(String stored) {
        var numbers = new HashMap<String, String>();
        try (var parser = JSON.createParser(ObjectReadContext.empty(), stored)) {
            while (parser.nextToken() != null) {
                var parent = parser.streamReadContext().getParent();
                var isOurs = parent != null && parent.getNestingDepth() == 1 && NUMBERS.equals(parent.currentName());
                if (isOurs && parser.currentToken() == JsonToken.VALUE_STRING)
                    numbers.put(parser.currentName(), parser.getString());
            }
        }
        return numbers;
    }

    private static void copy(JsonParser parser, JsonGenerator json, Map<String, String> numbers) {
        var token = parser.currentToken();
        if (token == JsonToken.PROPERTY_NAME && pointer(parser).equals("/" + NUMBERS)) {
            parser.nextToken();
            parser.skipChildren();
        } else if (token.isNumeric()) {
            var original = numbers.get(pointer(parser));
            // A person may have corrected the number in the table.
            var isSame = original != null && new BigDecimal(original).compareTo(parser.getDecimalValue()) == 0;
            json.writeNumber(isSame ? original : parser.getString());
        } else {
            json.copyCurrentEvent(parser);
        }
    }

    private static String pointer(JsonParser parser) {
        return parser.streamReadContext().pathAsPointer().toString();
    }

    private static IllegalArgumentException refusal(String what, JsonParser parser, String fault) {
        var steps = new ArrayDeque<String>();
        for (var at = parser.streamReadContext(); at != null && !at.inRoot(); at = at.getParent())
            steps.push(at.inArray() ? "[" + at.getCurrentIndex() + "]" : "." + StoredText.of(at.currentName()));
        return new IllegalArgumentException(what + ": $" + String.join("", steps) + " " + fault);
    }
}
