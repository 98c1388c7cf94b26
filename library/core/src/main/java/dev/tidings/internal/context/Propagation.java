package dev.tidings.internal.context;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.AttributeRules;
import dev.tidings.ConfigurationException;
import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The extensions that travel from a message to the messages that it causes: its context. Immutable. */
public final class Propagation {

    static final Propagation NONE = new Propagation(Set.of(), Map.of());

    /** Leaves room for the extensions of the application and of sagas. */
    private static final int MOST_NAMES = 16;

    /** Tidings sets these for one message only, or passes them on by itself. */
    private static final Pattern OWN_EXTENSIONS = Pattern.compile(
            "trace(parent|state)|returnaddress|reply(to|correlation|bare)|saga(id|step|attempt|undoes|newround|lacksreply|wrote)");

    /** The broker or Tidings acts on these. */
    private static final Pattern OWN_HEADERS = Pattern.compile("CC|BCC|trace(parent|state)|cloudEvents[_:].*"
            + "|(x-)?tidings-.*|x-(death|first-death-.*|last-death-.*|delivery-count|acquired-count)");

    private final Set<String> names;

    /** By the name of the extension. */
    private final Map<String, String> headers;

    private Propagation(Set<String> names, Map<String, String> headers) {
        this.names = Set.copyOf(names);
        this.headers = Map.copyOf(headers);
    }

    /** @param header null for none; baggage then has its standard header */
    Propagation and(String name, @Nullable String header) {
        if (!AttributeRules.isExtensionName(name))
            throw invalid(
                    name,
                    "an extension's name has 1 to 20 lower-case letters or digits, and is not the name of an attribute."
                            + " For a header, name both: tenant and x-tenant-id");
        if (OWN_EXTENSIONS.matcher(name).matches()) throw invalid(name, "Tidings sets it. Remove it");
        if (names.contains(name)) throw invalid(name, "it is named twice. Remove one");
        if (names.size() == MOST_NAMES) throw invalid(name, "at most " + MOST_NAMES + " can travel. Remove one");
        var moreNames = new HashSet<>(names);
        moreNames.add(name);
        var moreHeaders = new HashMap<>(headers);
        if (header != null || name.equals(Baggage.NAME))
            moreHeaders.put(name, requireHeader(name, header == null ? Baggage.NAME : header));
        return new Propagation(moreNames, moreHeaders);
    }

    private String requireHeader(String name, String header) {
        if (!Correlation.isValidId(header)) throw invalid(name, "a header's name is 1 to 255 visible ASCII characters");
        if (OWN_HEADERS.matcher(header).matches() || headers.containsValue(header))
            throw invalid(name, "the header " + header + " has another use. Choose another one");
        return header;
    }

    private static ConfigurationException invalid(String name, String why) {
        return new ConfigurationException("Cannot propagate '" + LogText.of(name) + "': " + why + ".");
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }

    public boolean has(String name) {
        return names.contains(name);
    }

    public List<String> namesButBaggage() {
        return names.stream()
                .filter(name -> !name.equals(Baggage.NAME))
                .sorted()
                .toList();
    }

    boolean hasBaggage() {
        return names.contains(Baggage.NAME);
    }

    /** Returns those of the extensions that travel on. */
    public Map<String, String> contextOf(Map<String, String> extensions) {
        if (names.isEmpty() || extensions.isEmpty()) return Map.of();
        var context = new HashMap<>(extensions);
        context.keySet().retainAll(names);
        return context;
    }

    /** Returns the headers of an outgoing message, with those for its extensions added. */
    public Map<String, Object> withHeaders(Map<String, Object> others, Message<?> message) {
        if (headers.isEmpty()) return others;
        var all = new HashMap<>(others);
        headers.forEach((name, header) -> {
            var value = message.extensions().get(name);
            if (value != null) all.put(header, value);
        });
        return all;
    }

    /**
     * Returns a message with its headers as extensions. An extension that it has already stays.
     *
     * @throws InvalidMessageException if a header cannot be an extension, because the handler must not run without it
     */
    public <T> Message<T> received(Message<T> message, MessageProperties properties) {
        if (headers.isEmpty()) return message;
        var extensions = new HashMap<>(message.extensions());
        headers.forEach((name, header) -> {
            var value = properties.headers().get(header);
            if (value == null) value = inOtherCase(header, properties);
            if (value == null || extensions.containsKey(name)) return;
            var text = textOf(value);
            if (name.equals(Baggage.NAME)) putBaggage(extensions, text);
            else if (text != null && AttributeRules.isExtensionValue(text)) extensions.put(name, text);
            else
                throw new InvalidMessageException(
                        Reason.INVALID_ENVELOPE,
                        "the header " + header + " is not a text of up to 1,024 characters without control characters");
        });
        return extensions.size() == message.extensions().size() ? message : with(message, extensions);
    }

    /** Servers and gateways of HTTP change the case of names. A value that is no extension belongs to somebody else. */
    private static @Nullable String inOtherCase(String header, MessageProperties properties) {
        for (var each : properties.headers().entrySet()) {
            var text = each.getKey().equalsIgnoreCase(header) ? textOf(each.getValue()) : null;
            if (text != null && AttributeRules.isExtensionValue(text)) return text;
        }
        return null;
    }

    private static void putBaggage(Map<String, String> extensions, @Nullable String header) {
        var baggage = header == null ? "" : Baggage.bounded(header);
        if (!baggage.isEmpty()) extensions.put(Baggage.NAME, baggage);
    }

    /** Some clients, such as that of .NET, send a text as bytes. */
    private static @Nullable String textOf(Object header) {
        try {
            return switch (header) {
                case String text -> text;
                case Number number -> number.toString();
                case Boolean bool -> bool.toString();
                case byte[] bytes ->
                    UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
                default -> null;
            };
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    /** Returns a message with another context in place of its own. */
    public <T> Message<T> inContext(Message<T> message, Map<String, String> context) {
        var extensions = new HashMap<>(message.extensions());
        extensions.keySet().removeAll(names);
        extensions.putAll(context);
        return with(message, extensions);
    }

    private static <T> Message<T> with(Message<T> message, Map<String, String> extensions) {
        try {
            return Message.builder(message.id(), message.source(), message.type(), message.data())
                    .time(message.time())
                    .subject(message.subject())
                    .dataschema(message.dataschema())
                    .correlationId(message.correlationId())
                    .causationId(message.causationId())
                    .extensions(extensions)
                    .build()
                    .withHeaders(message.headers());
        } catch (IllegalArgumentException e) { // too many extensions
            throw new InvalidMessageException(Reason.INVALID_ENVELOPE, String.valueOf(e.getMessage()), e);
        }
    }
}
