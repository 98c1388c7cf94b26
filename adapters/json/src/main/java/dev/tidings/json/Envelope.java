package dev.tidings.json;

import static dev.tidings.json.Attributes.invalid;

import com.ethlo.time.ITU;
import dev.tidings.AttributeRules;
import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.json.Attributes.Kind;
import dev.tidings.json.internal.values.Quoted;
import dev.tidings.spi.IncomingMessage;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the attributes of a message: which are required, how a missing one is replaced, which values are
 * refused.
 */
final class Envelope {

    private static final Pattern SPEC_VERSION = Pattern.compile("1\\.[0-9]{1,3}");
    private static final Pattern APP_ID = Pattern.compile("[A-Za-z0-9._~:/@-]{1,255}");

    private static final long FEWEST_MILLIS = 100_000_000_000L;

    /** Java's pattern Z and strftime's %z write +0100, and PostgreSQL writes +01. */
    private static final DateTimeFormatter ANY_OFFSET = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .parseLenient()
            .appendOffset("+HH", "Z")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private final Form form;
    private final Attributes attributes;
    private final IncomingMessage incoming;
    private final Uris uris;

    Envelope(Form form, Attributes attributes, IncomingMessage incoming, Uris uris) {
        this.form = form;
        this.attributes = attributes;
        this.incoming = incoming;
        this.uris = uris;
    }

    /** A message without its data. */
    record Header(
            String id,
            URI source,
            String type,
            Instant time,
            @Nullable String subject,
            @Nullable URI dataschema,
            String correlationId,
            @Nullable String causationId,
            Map<String, String> extensions) {

        <T> Message<T> message(T data) {
            return Message.builder(id, source, type, data)
                    .time(time)
                    .subject(subject)
                    .dataschema(dataschema)
                    .correlationId(correlationId)
                    .causationId(causationId)
                    .extensions(extensions)
                    .build();
        }
    }

    /** @throws dev.tidings.spi.InvalidMessageException if an attribute is missing or invalid */
    Header header() {
        return switch (form) {
            case STRUCTURED, BINARY -> cloudEvent();
            case PLAIN -> plain();
        };
    }

    private Header cloudEvent() {
        var version = attributes.required("specversion");
        if (!version.equals("1.0") && !SPEC_VERSION.matcher(version).matches())
            throw invalid("the specversion " + Quoted.text(version) + " is not supported; 1.0 is");
        var id = valid(attributes.required("id"));
        var dataschema = attributes.text("dataschema");
        var time = attributes.text("time");
        return new Header(
                id,
                source(),
                attributes.required("type"),
                time == null ? otherTime() : parsed("time", time),
                subject(),
                dataschema == null ? null : uri("dataschema", dataschema),
                correlationId("correlationid", id),
                causationId(),
                extensions(Set.of()));
    }

    private Header plain() {
        if (!attributes.has("type"))
            throw invalid("the attribute type is missing. If the body is bare JSON, tell the subscription where its"
                    + " type is, with typeFrom(…) or the property type-from");
        var inBody = attributes.text("id");
        var given = inBody != null ? inBody : incoming.properties().messageId();
        if (given == null) throw invalid("the id is missing in the body and in the AMQP message-id");
        var id = valid(given);
        return new Header(
                id,
                plainSource(),
                attributes.required("type"),
                plainTime(),
                null,
                null,
                correlationId(Attributes.PLAIN_CORRELATION_ID, id),
                null,
                extensions(Set.of(Attributes.TIMESTAMP)));
    }

    private URI source() {
        var source = uri("source", attributes.required("source"));
        if (!AttributeRules.isSource(source))
            throw invalid("the attribute source is longer than 1,024 bytes: " + Quoted.text(source.toString()));
        return source;
    }

    private static String valid(String id) {
        if (!Correlation.isValidId(id))
            throw invalid("the id " + Quoted.text(id) + " is not 1 to 255 visible ASCII characters");
        return id;
    }

    /** Returns the subject. It is free text, so the refusal quotes it escaped and shortened. */
    private @Nullable String subject() {
        var subject = attributes.text("subject");
        if (subject != null && !AttributeRules.isSubject(subject))
            throw invalid("the attribute subject is not 1 to 255 characters without control characters or unpaired"
                    + " surrogates: "
                    + Quoted.text(subject));
        return subject;
    }

    private URI uri(String name, String text) {
        try {
            return uris.of(text);
        } catch (URISyntaxException e) {
            throw invalid("the attribute " + name + " is not a URI: " + Quoted.text(text));
        }
    }

    private URI plainSource() {
        var appId = incoming.properties().appId();
        if (appId != null && APP_ID.matcher(appId).matches()) return URI.create("urn:tidings:app:" + appId);
        try {
            // This constructor escapes invalid characters.
            return URI.create(new URI("urn", "tidings:exchange:" + incoming.exchange(), null).toASCIIString());
        } catch (URISyntaxException e) {
            return URI.create("urn:tidings:exchange:");
        }
    }

    private Instant plainTime() {
        var timestamp = attributes.value(Attributes.TIMESTAMP);
        if (timestamp == null) return otherTime();
        if (timestamp.kind() == Kind.TEXT) return parsed(Attributes.TIMESTAMP, timestamp.text());
        if (timestamp.kind() != Kind.INTEGER) throw notATime(Attributes.TIMESTAMP);
        try {
            return within(Attributes.TIMESTAMP, since1970(Long.parseLong(timestamp.text())));
        } catch (NumberFormatException e) {
            throw notATime(Attributes.TIMESTAMP);
        }
    }

    /** Takes a number below 100,000,000,000 for seconds: as milliseconds it would be a time before March 1973. */
    private static Instant since1970(long number) {
        return number > 0 && number < FEWEST_MILLIS ? Instant.ofEpochSecond(number) : Instant.ofEpochMilli(number);
    }

    private static Instant parsed(String name, String text) {
        try {
            return within(name, timeOf(text).toInstant());
        } catch (DateTimeException e) {
            throw notATime(name);
        }
    }

    /**
     * Parses RFC 3339, the format of CloudEvents, five times as fast as the JDK. The JDK parses the rest of ISO 8601.
     */
    private static OffsetDateTime timeOf(String text) {
        try {
            return ITU.parseDateTime(text);
        } catch (DateTimeException | IndexOutOfBoundsException e) {
            return OffsetDateTime.parse(text, ANY_OFFSET);
        }
    }

    /** Refuses a time out of range, such as one in microseconds. */
    private static Instant within(String name, Instant time) {
        if (!AttributeRules.isTime(time)) throw notATime(name);
        return time;
    }

    private static RuntimeException notATime(String name) {
        return invalid("the attribute " + name + " is not a time such as 2024-03-01T12:00:00Z"
                + (name.equals(Attributes.TIMESTAMP) ? ", or milliseconds or seconds since 1970" : ""));
    }

    private Instant otherTime() {
        var stamped = incoming.properties().timestamp();
        return stamped != null && AttributeRules.isTime(stamped) ? stamped : Message.UNKNOWN_TIME;
    }

    /** Replaces an invalid correlation id, and does not refuse the message for it. */
    private String correlationId(String name, String id) {
        var attribute = attributes.value(name);
        var given = attribute != null ? attribute.text() : incoming.properties().correlationId();
        return given != null && Correlation.isValidId(given) ? given : id;
    }

    private @Nullable String causationId() {
        var given = attributes.value("causationid");
        return given != null && Correlation.isValidId(given.text()) ? given.text() : null;
    }

    private Map<String, String> extensions(Set<String> taken) {
        var extensions = attributes.extensions(taken);
        // A tracestate is valid only with its own traceparent.
        if (!extensions.containsKey(Correlation.TRACEPARENT)) {
            extensions.remove(Correlation.TRACESTATE);
            putHeader(extensions, Correlation.TRACEPARENT);
            if (extensions.containsKey(Correlation.TRACEPARENT)) putHeader(extensions, Correlation.TRACESTATE);
        }
        return extensions;
    }

    private void putHeader(Map<String, String> extensions, String name) {
        var value = incoming.properties().text(name);
        if (value != null && Attributes.isExtension(name, Kind.TEXT, value)) extensions.put(name, value);
    }
}
