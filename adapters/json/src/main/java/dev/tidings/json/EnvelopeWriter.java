package dev.tidings.json;

import dev.tidings.ConfigurationException;
import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.json.internal.values.InvalidDataException;
import dev.tidings.json.internal.values.Refusals;
import java.io.OutputStream;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.BufferRecycler;
import tools.jackson.core.util.ByteArrayBuilder;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.core.util.RecyclerPool;

/** Writer for bodies. In structured mode the type comes before the data, so that a reader needs only one pass. */
final class EnvelopeWriter {

    private final RecyclerPool<BufferRecycler> buffers = JsonRecyclerPools.defaultPool();
    private final JsonFactory factory;
    private final DataBinding binding;
    private final Limits limits;

    /** @param factory creates generators that enforce the depth limit */
    EnvelopeWriter(JsonFactory factory, DataBinding binding, Limits limits) {
        this.factory = factory;
        this.binding = binding;
        this.limits = limits;
    }

    byte[] write(Message<?> message, Form form) {
        var buffer = buffers.acquireAndLinkPooled();
        var bytes = new ByteArrayBuilder(buffer);
        try {
            write(message, form, bytes);
            if (bytes.size() > limits.maxBytes())
                throw new IllegalArgumentException(message.type() + ": the body would have " + bytes.size()
                        + " bytes; the limit is " + limits.maxBytes());
            return bytes.toByteArray();
        } finally {
            bytes.release();
            buffer.releaseToPool();
        }
    }

    private void write(Message<?> message, Form form, OutputStream bytes) {
        try (var json = factory.createGenerator(ObjectWriteContext.empty(), bytes)) {
            if (form == Form.BINARY) {
                binding.write(json, message.data());
                return;
            }
            json.writeStartObject();
            if (form == Form.PLAIN) writeShortAttributes(json, message);
            else writeAttributes(json, message);
            json.writeName("data");
            binding.write(json, message.data());
            json.writeEndObject();
        } catch (StreamConstraintsException e) {
            throw new IllegalArgumentException(message.type() + ": the data nests too deep; the limit is "
                    + limits.maxDepth() + " levels, including the envelope");
        } catch (InvalidDataException e) {
            throw new IllegalArgumentException(
                    message.type() + ": " + Refusals.path("$.data", e) + " " + e.getOriginalMessage());
        } catch (JacksonException e) {
            Refusals.throwOwn(e);
            throw new ConfigurationException(
                    message.data().getClass().getName() + " cannot be written as JSON at " + Refusals.path("$.data", e),
                    e);
        }
    }

    private static void writeShortAttributes(JsonGenerator json, Message<?> message) {
        json.writeStringProperty("id", message.id());
        json.writeStringProperty(Attributes.TIMESTAMP, message.time().toString());
        json.writeStringProperty("type", message.type());
    }

    private static void writeAttributes(JsonGenerator json, Message<?> message) {
        json.writeStringProperty("specversion", "1.0");
        json.writeStringProperty("id", message.id());
        json.writeStringProperty("source", message.source().toString());
        json.writeStringProperty("type", message.type());
        json.writeStringProperty("time", message.time().toString());
        writeIfThere(json, "subject", message.subject());
        json.writeStringProperty("datacontenttype", "application/json");
        writeIfThere(json, "dataschema", message.dataschema());
        json.writeStringProperty("correlationid", message.correlationId());
        writeIfThere(json, "causationid", message.causationId());
        var extensions = message.extensions();
        (extensions.size() > 1 ? new TreeMap<>(extensions) : extensions).forEach(json::writeStringProperty);
    }

    private static void writeIfThere(JsonGenerator json, String name, @Nullable Object value) {
        if (value != null) json.writeStringProperty(name, value.toString());
    }
}
