package dev.tidings.json;

import dev.tidings.ConfigurationException;
import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.TidingsException;
import dev.tidings.Upcaster;
import dev.tidings.internal.codec.CodedBody;
import dev.tidings.internal.consumer.intake.ForeignRecords;
import dev.tidings.json.internal.values.LongNumbers;
import dev.tidings.json.internal.values.Quoted;
import dev.tidings.json.internal.values.Refusals;
import dev.tidings.json.internal.values.StoredLimits;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.PersonalCipher;
import dev.tidings.spi.UnknownTypeException;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.TokenBuffer;

/** The format that {@link CloudEventsJson} describes. It checks the limits, then reads the body in one pass. */
final class CloudEventsFormat implements MessageFormat {

    private static final String STRUCTURED = "application/cloudevents+json";

    /** Stands for the empty body of a CloudEvent in binary mode. */
    private static final Utf8 NO_DATA = new Utf8(new byte[] {'{', '}'}, 0);

    private final FormatSettings settings;
    private final Limits limits;
    private final Uris uris = new Uris();
    private final DataBinding binding;
    private final MessageBinding messages;
    private final JsonFactory factory;
    private final EnvelopeWriter writer;
    private final Upcasting upcasting;
    private final ReadBack readBack;

    CloudEventsFormat(JsonMapper mapper, Limits limits) {
        this(new FormatSettings(mapper, limits, MessageTypes.of(), null, false), Upcasting.NONE);
    }

    private CloudEventsFormat(CloudEventsFormat plain, PersonalCipher cipher) {
        this.settings = plain.settings;
        this.messages = plain.messages.encrypting(cipher);
        this.limits = plain.limits;
        this.upcasting = plain.upcasting.decrypting(cipher);
        this.binding = plain.binding.encrypting(cipher);
        this.factory = plain.factory;
        this.readBack = plain.readBack;
        this.writer = new EnvelopeWriter(factory, messages.records(), limits);
    }

    private CloudEventsFormat(FormatSettings settings, Upcasting upcasting) {
        this.settings = settings;
        this.limits = settings.limits();
        this.upcasting = upcasting;
        this.binding = new DataBinding(settings.mapper(), false);
        // This factory and not the mapper creates the parsers, so that no mapper can loosen the limits.
        this.factory = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(limits.maxDepth())
                        .maxStringLength(limits.maxBytes())
                        .maxNameLength(limits.maxBytes())
                        .maxNumberLength(LongNumbers.MOST_DIGITS)
                        .build())
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(limits.maxDepth())
                        .build())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                // JSON between systems is UTF-8. Detection would also accept UTF-16 and UTF-32.
                .disable(TokenStreamFactory.Feature.CHARSET_DETECTION)
                .build();
        this.readBack = new ReadBack(binding, factory);
        this.messages = settings.messageBinding(binding, factory);
        this.writer = new EnvelopeWriter(factory, messages.records(), limits);
    }

    @Override
    public Encoded encode(Message<?> message) {
        return new Encoded(STRUCTURED + "; charset=UTF-8", written(message, Form.STRUCTURED));
    }

    @Override
    public Encoded encodeBinary(Message<?> message) {
        var classes = messages.classes();
        if (classes != null && classes.hasCodec(message.type()))
            return new Encoded(CodedBody.CONTENT_TYPE, new byte[0]);
        return new Encoded(
                "application/json",
                classes != null && classes.maps(message.type())
                        ? classes.write(message)
                        : written(message, Form.BINARY));
    }

    @Override
    public Encoded encodeShortForm(Message<?> message) {
        return new Encoded("application/json", written(message, Form.PLAIN));
    }

    private byte[] written(Message<?> message, Form form) {
        try {
            var body = writer.write(message, form);
            if (message.data() instanceof Record data) messages.written(message.type(), data);
            return body;
        } catch (LinkageError e) {
            throw JacksonAnnotations.explain(e);
        }
    }

    @Override
    public Map<String, String> fields(IncomingMessage incoming, Set<String> paths) {
        if (incoming.body().length == 0) return Map.of();
        requireReadable(incoming);
        var classes = messages.classes();
        var body = Utf8.of(incoming);
        try (var parser = classes == null ? parser(body) : classes.parser(body)) {
            try {
                return Fields.in(parser, paths);
            } catch (JacksonException e) {
                throw Refusals.unreadable(e, parser, limits);
            }
        }
    }

    @Override
    public Message<?> decode(IncomingMessage incoming, MessageTypes types) {
        requireReadable(incoming);
        var headers = BinaryMode.attributesOf(incoming.properties());
        if (headers != null && CodedMessages.isOne(headers, incoming, types))
            return CodedMessages.withoutData(new Envelope(Form.BINARY, headers, incoming, uris).header(), types);
        var body = incoming.body().length == 0 ? NO_DATA : Utf8.of(incoming);
        if (TwinNames.mayBeIn(body)) body = TwinNames.withOwnLast(body, parser(body), settings.mapper());
        try (var parser = parser(body, headers)) {
            return decode(parser, body, headers, incoming, types);
        }
    }

    @Override
    public String rawData(IncomingMessage incoming) {
        if (CodedBody.isIn(incoming.properties())) return CodedMessages.asText(incoming.body());
        if (incoming.body().length == 0) return DataText.NONE;
        requireReadable(incoming);
        var body = Utf8.of(incoming);
        try (var parser = parser(body)) {
            try {
                return BinaryMode.attributesOf(incoming.properties()) == null
                        ? DataText.member(parser, body)
                        : DataText.whole(parser, body);
            } catch (JacksonException e) {
                throw Refusals.unreadable(e, parser, limits);
            }
        }
    }

    @Override
    public String encodeData(Record data) {
        try {
            var text = binding.text(data);
            readBack.requireStored(data, text, binding.encrypts());
            return text;
        } catch (LinkageError e) {
            throw JacksonAnnotations.explain(e);
        }
    }

    @Override
    public <T extends Record> T decodeData(String text, Class<T> dataClass) {
        return upcasting.decrypts() ? upcasted(text, dataClass, "", "") : binding.of(text, dataClass);
    }

    @Override
    public Record decodeData(String text, MessageType type, String dataschema) {
        return upcasting.mayChange(type.name(), dataschema)
                ? upcasted(text, type.dataClass(), type.name(), dataschema)
                : binding.of(text, type.dataClass());
    }

    private <T extends Record> T upcasted(String text, Class<T> dataClass, String type, String dataschema) {
        try (var parser = StoredLimits.WIDE.createParser(ObjectReadContext.empty(), text)) {
            parser.nextToken();
            return binding.read(upcasted(parser, type, dataschema), dataClass, "$");
        } catch (JacksonException e) {
            throw new InvalidMessageException(Reason.MALFORMED, "the data is not JSON");
        }
    }

    @Override
    public MessageFormat upcasting(Collection<Upcaster> upcasters) {
        return new CloudEventsFormat(settings, upcasting.and(upcasters));
    }

    @Override
    public MessageFormat mapping(MessageTypes eventClasses) {
        for (var type : eventClasses.all())
            if (type.codec() != null && upcasting.hasType(type.name()))
                throw new ConfigurationException(
                        type.name() + " has a codec and an upcaster, which can change only JSON."
                                + " Remove the upcaster, and let the codec read older versions.");
        return with(given -> given.mapping(eventClasses));
    }

    MessageFormat with(UnaryOperator<FormatSettings> change) {
        return new CloudEventsFormat(change.apply(settings), upcasting);
    }

    @Override
    public MessageFormat encrypting(PersonalCipher cipher) {
        return new CloudEventsFormat(this, cipher);
    }

    JsonMapper dataMapper() {
        return binding.declaredMapper();
    }

    @Override
    public void requireReadable(MessageTypes types) {
        types.all().forEach(messages::requireReadable);
    }

    @Override
    public void requireWritable(MessageTypes types) {
        types.all().forEach(type -> binding.requireWritable(type.dataClass()));
        var classes = messages.classes();
        if (classes != null) classes.refuseIgnoredAnnotations();
    }

    @Override
    public void requireStorable(Class<? extends Record> dataClass) {
        binding.requireReadable(dataClass);
    }

    private JsonParser parser(Utf8 body) {
        return factory.createParser(ObjectReadContext.empty(), body.bytes(), body.offset(), body.length());
    }

    private JsonParser parser(Utf8 body, @Nullable Attributes headers) {
        var classes = messages.classes();
        var type = headers == null ? null : headers.value("type");
        return classes != null && type != null && classes.maps(type.text()) ? classes.parser(body) : parser(body);
    }

    private Message<?> decode(
            JsonParser parser, Utf8 body, @Nullable Attributes headers, IncomingMessage incoming, MessageTypes types) {
        try {
            return headers == null ? inBody(parser, incoming, types) : beside(parser, headers, incoming, types);
        } catch (JacksonException e) {
            throw Refusals.unreadable(e, parser, limits);
        } catch (InvalidMessageException | UnknownTypeException e) {
            throw depthOf(body, e);
        }
    }

    /** Returns the refusal. If the rest of the body nests too deep, returns that instead, because it says more. */
    private TidingsException depthOf(Utf8 body, TidingsException refusal) {
        try (var parser = parser(body)) {
            try {
                while (parser.nextToken() != null) {}
                return refusal;
            } catch (JacksonException e) {
                var unreadable = Refusals.unreadable(e, parser, limits);
                return unreadable.reason() == Reason.TOO_DEEP ? unreadable : refusal;
            }
        }
    }

    /** Reads binary mode: the attributes are headers, the body is the data. */
    private Message<?> beside(JsonParser parser, Attributes attributes, IncomingMessage incoming, MessageTypes types) {
        var header = new Envelope(Form.BINARY, attributes, incoming, uris).header();
        var type = EnvelopeReader.knownType(types, header);
        EnvelopeReader.begin(parser);
        var schema = attributes.value("dataschema");
        var dataschema = schema == null ? null : schema.text();
        var data = upcasting.mayChange(type.name(), dataschema)
                ? messages.read(upcasted(parser, type.name(), dataschema), type, "$")
                : messages.read(parser, type, "$");
        EnvelopeReader.end(parser);
        return header.message(data);
    }

    private TokenBuffer upcasted(JsonParser parser, String type, @Nullable String dataschema) {
        var data = TokenBuffer.forBuffering(parser, ObjectReadContext.empty());
        data.copyCurrentStructure(parser);
        return upcasting.upcast(data, type, dataschema);
    }

    private Message<?> inBody(JsonParser parser, IncomingMessage incoming, MessageTypes types) {
        var reader = new EnvelopeReader(
                parser, types, messages, upcasting, incoming.properties().text(ForeignRecords.POSITION) != null);
        reader.read();
        var attributes = reader.attributes();
        var structured = isStructured(incoming.properties().contentType()) || attributes.has("specversion");
        var form = structured ? Form.STRUCTURED : Form.PLAIN;
        var beside = structured ? null : BinaryMode.besideShortForm(incoming.properties(), attributes);
        var schema = beside == null ? null : beside.value("dataschema");
        if (schema != null) attributes.put("dataschema", schema.kind(), schema.text()); // for the upcasters
        var header = (beside == null
                        ? new Envelope(form, attributes, incoming, uris)
                        : new Envelope(Form.BINARY, beside, incoming, uris))
                .header();
        return header.message(reader.data(EnvelopeReader.knownType(types, header), form));
    }

    private void requireReadable(IncomingMessage incoming) {
        var size = incoming.body().length;
        if (size > limits.maxBytes())
            throw new InvalidMessageException(
                    Reason.TOO_LARGE, "the body has " + size + " bytes; the limit is " + limits.maxBytes());
        if (size == 0 && BinaryMode.attributesOf(incoming.properties()) == null)
            throw new InvalidMessageException(Reason.MALFORMED, "the body is empty");
        var encoding = incoming.properties().contentEncoding();
        if (encoding != null && !isPlain(encoding))
            throw new InvalidMessageException(
                    Reason.MALFORMED, "the content encoding " + Quoted.text(encoding) + " is not supported");
    }

    private static boolean isPlain(String encoding) {
        return switch (encoding.strip().toLowerCase(Locale.ROOT)) {
            case "", "identity", "utf-8", "utf8" -> true;
            default -> false;
        };
    }

    private static boolean isStructured(@Nullable String contentType) {
        if (contentType == null) return false;
        int parameters = contentType.indexOf(';');
        var type = parameters < 0 ? contentType : contentType.substring(0, parameters);
        return type.strip().equalsIgnoreCase(STRUCTURED);
    }
}
