package dev.tidings.json;

import dev.tidings.ConfigurationException;
import dev.tidings.json.internal.values.DataSurvey;
import dev.tidings.json.internal.values.DataSurvey.Findings;
import dev.tidings.json.internal.values.InvalidDataException;
import dev.tidings.json.internal.values.MapKeys;
import dev.tidings.json.internal.values.OwnForms;
import dev.tidings.json.internal.values.PersonalValues;
import dev.tidings.json.internal.values.ReadableData;
import dev.tidings.json.internal.values.Refusals;
import dev.tidings.json.internal.values.StoredLimits;
import dev.tidings.json.internal.values.StrictBinding;
import dev.tidings.json.internal.values.Surrogates;
import dev.tidings.json.internal.values.Zones;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.PersonalCipher;
import java.io.StringWriter;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.TokenBuffer;

/** Jackson binding of the application's records. Thread-safe. */
final class DataBinding {

    private final Shared shared;
    private final JsonMapper mapper;
    private final @Nullable PersonalCipher cipher;

    /** The parts that do not depend on the cipher. */
    private record Shared(
            JsonMapper application,
            JsonMapper mapper,
            boolean allowsNulls,
            OwnForms ownForms,
            StoredLimits limits,
            Map<Class<?>, ObjectReader> readers,
            Map<Class<?>, ObjectWriter> writers,
            Map<Class<?>, Findings> findings) {

        Shared(JsonMapper application, JsonMapper mapper, boolean allowsNulls) {
            this(
                    application,
                    mapper,
                    allowsNulls,
                    new OwnForms(application, mapper),
                    new StoredLimits(mapper),
                    new ConcurrentHashMap<>(),
                    new ConcurrentHashMap<>(),
                    new ConcurrentHashMap<>());
        }
    }

    DataBinding(JsonMapper application, boolean allowsNulls) {
        this(
                new Shared(
                        application,
                        StrictBinding.of(BothSpellings.addedTo(application), new PersonalValues(), allowsNulls),
                        allowsNulls),
                null);
    }

    private DataBinding(Shared shared, @Nullable PersonalCipher cipher) {
        this.shared = shared;
        this.mapper = shared.mapper();
        this.cipher = cipher;
    }

    /** Returns a copy that encrypts personal data when it writes. */
    DataBinding encrypting(PersonalCipher with) {
        return new DataBinding(shared, with);
    }

    boolean encrypts() {
        return cipher != null;
    }

    /** Returns a binding that treats personal data like any other. Its texts must never leave the process. */
    DataBinding withoutPersonalMarks() {
        var application = shared.application();
        return new DataBinding(
                new Shared(
                        application,
                        StrictBinding.of(application, AnnotationIntrospector.nopInstance(), shared.allowsNulls()),
                        shared.allowsNulls()),
                null);
    }

    JsonMapper mapper() {
        return mapper;
    }

    /** Lacks the second spellings that the application has not asked for, because contract files list each alias. */
    JsonMapper declaredMapper() {
        return StrictBinding.of(shared.application(), new PersonalValues(), shared.allowsNulls());
    }

    OwnForms ownForms() {
        return shared.ownForms();
    }

    Findings findingsOn(Class<?> dataClass) {
        var known = shared.findings().get(dataClass);
        return known != null ? known : shared.findings().computeIfAbsent(dataClass, this::survey);
    }

    private Findings survey(Class<?> dataClass) {
        return DataSurvey.of(dataClass, mapper, shared.ownForms(), new MapKeys(shared.application()));
    }

    /** @throws ConfigurationException if the keys of a map in the class have no text */
    Findings requireWritable(Class<?> dataClass) {
        var findings = findingsOn(dataClass);
        if (findings.keyWithoutText() == null) return findings;
        throw new ConfigurationException(
                dataClass.getName() + " cannot be written as JSON: " + findings.keyWithoutText()
                        + ", and a key must be a text. Use a List of entries, or give the key a @JsonValue and a @JsonCreator.");
    }

    void write(JsonGenerator json, Object data) {
        var findings = requireWritable(data.getClass());
        writerFor(data.getClass())
                .writeValue(findings.mayHaveZones() ? Zones.noting(json, findings.isWrapped()) : json, data);
    }

    /**
     * Reads the value at the parser's current token, and leaves the parser at the value's last token.
     *
     * @param place path of the value in the document, for the refusal
     * @throws JacksonException if the text is not JSON
     */
    <T extends Record> T read(JsonParser parser, Class<T> dataClass, String place) {
        if (parser.currentToken() == JsonToken.VALUE_NULL)
            throw new InvalidMessageException(Reason.INVALID_DATA, place + " is null");
        var around = levels(parser) - (parser.currentToken().isStructStart() ? 1 : 0);
        try {
            T data = dataClass.cast(bind(parser, dataClass));
            // A faulty deserializer must not turn the rest of the data into attributes.
            if (levels(parser) != around) throw Refusals.misread(dataClass, place);
            return data;
        } catch (DatabindException | InputCoercionException e) {
            throw Refusals.unfit(e, dataClass, place);
        }
    }

    private Object bind(JsonParser parser, Class<?> dataClass) {
        var reader = readerFor(dataClass);
        var findings = findingsOn(dataClass);
        return findings.mayHaveZones() ? Zones.read(reader, parser, findings.isWrapped()) : reader.readValue(parser);
    }

    <T extends Record> T read(TokenBuffer tokens, Class<T> dataClass, String place) {
        try (var parser = tokens.asParserOnFirstToken(ObjectReadContext.empty())) {
            return read(parser, dataClass, place);
        }
    }

    /** @throws dev.tidings.ConfigurationException if no message could be read into the type; names the class */
    void requireReadable(Class<?> dataClass) {
        requireWritable(dataClass);
        ReadableData.require(dataClass, mapper);
    }

    private static int levels(JsonParser parser) {
        int levels = 0;
        for (var at = parser.streamReadContext(); at != null; at = at.getParent()) levels++;
        return levels;
    }

    /** Returns the data as JSON without an envelope. */
    String text(Record data) {
        try {
            var text = Surrogates.escapedIn(written(data));
            shared.limits().require(text, data.getClass());
            return text;
        } catch (StreamConstraintsException e) {
            throw new IllegalArgumentException(data.getClass().getSimpleName()
                    + ": the data nests too deep; the limit is "
                    + mapper.tokenStreamFactory().streamWriteConstraints().getMaxNestingDepth() + " levels");
        } catch (InvalidDataException e) {
            throw new IllegalArgumentException(
                    data.getClass().getSimpleName() + ": " + Refusals.path("$", e) + " " + e.getOriginalMessage());
        } catch (JacksonException e) {
            Refusals.throwOwn(e);
            throw new ConfigurationException(
                    data.getClass().getName() + " cannot be written as JSON at " + Refusals.path("$", e), e);
        }
    }

    private String written(Record data) {
        var writer = writerFor(data.getClass());
        if (!requireWritable(data.getClass()).mayHaveZones()) return writer.writeValueAsString(data);
        var text = new StringWriter();
        try (var json = writer.createGenerator(text)) {
            write(json, data);
        }
        return text.toString();
    }

    /** @throws InvalidMessageException if the text does not fit the record */
    <T extends Record> T of(String text, Class<T> dataClass) {
        try {
            return dataClass.cast(bind(text, dataClass));
        } catch (JacksonException e) {
            throw Refusals.unfit(e, dataClass, "$");
        }
    }

    private Object bind(String text, Class<?> dataClass) {
        if (!findingsOn(dataClass).mayHaveZones()) {
            try {
                return readerFor(dataClass).readValue(text);
            } catch (StreamConstraintsException e) {
                // An earlier release has stored more than the mapper reads.
            }
        }
        try (var parser = StoredLimits.WIDE.createParser(mapper._deserializationContext(), text)) {
            EnvelopeReader.begin(parser);
            return bind(parser, dataClass);
        }
    }

    private ObjectWriter writerFor(Class<?> dataClass) {
        var writer = shared.writers().computeIfAbsent(dataClass, mapper::writerFor);
        return cipher == null ? writer : writer.withAttribute(PersonalCipher.class, cipher);
    }

    private ObjectReader readerFor(Class<?> dataClass) {
        return shared.readers().computeIfAbsent(dataClass, mapper::readerFor);
    }
}
