package dev.tidings.contracts;

import dev.tidings.contracts.Shape.Reference;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Contracts as an <a href="https://www.asyncapi.com/docs/reference/specification/v3.0.0">AsyncAPI 3.0.0</a> document,
 * for tools and for other programming languages.
 */
public final class AsyncApi {

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
    private static final String SCHEMAS = "#/components/schemas/";

    private static final String RABBITMQ = "rabbitmq";
    private static final String KAFKA = "kafka";
    private static final String KEY_TYPE = "kafka-key-type";

    private AsyncApi() {}

    /**
     * Describes the service that owns these types: it sends events and replies, and receives commands.
     *
     * @param title the name of the service
     * @param version the version of the service
     * @param contracts one for each type, as from {@link ContractFolder#latest()}
     */
    public static String document(String title, String version, Collection<Contract> contracts) {
        return document(title, version, contracts, RABBITMQ);
    }

    /** Does the same as {@link #document(String, String, Collection)}, for the broker with this {@code Broker.system()}. */
    public static String document(String title, String version, Collection<Contract> contracts, String system) {
        return document(title, version, ofCommands(contracts, false), ofCommands(contracts, true), system);
    }

    private static List<Contract> ofCommands(Collection<Contract> contracts, boolean wanted) {
        return contracts.stream()
                .filter(contract -> contract.kind().equals("command") == wanted)
                .toList();
    }

    /**
     * Describes the messages that a service sends and receives. Returns the document as JSON.
     *
     * @param title the name of the service
     * @param version the version of the service
     */
    public static String document(
            String title, String version, Collection<Contract> sent, Collection<Contract> received) {
        return document(title, version, sent, received, RABBITMQ);
    }

    /**
     * Describes the messages that a service sends and receives through a broker.
     *
     * @param system as {@code Broker.system()}. {@code rabbitmq}, the default, adds AMQP bindings. With {@code kafka},
     *     the address of a channel is its topic
     */
    public static String document(
            String title, String version, Collection<Contract> sent, Collection<Contract> received, String system) {
        var document = JSON.createObjectNode().put("asyncapi", "3.0.0");
        document.putObject("info").put("title", title).put("version", version);
        document.put("defaultContentType", "application/cloudevents+json");
        var channels = document.putObject("channels");
        var operations = document.putObject("operations");
        var components = document.putObject("components");
        var messages = components.putObject("messages");
        var schemas = components.putObject("schemas");
        for (var contract : sent) addOperations(operations, "send", contract);
        for (var contract : received) addOperations(operations, "receive", contract);
        for (var contract :
                Stream.concat(sent.stream(), received.stream()).distinct().toList()) {
            for (var exchange : contract.exchanges())
                channels.set(channelName(contract, exchange), channel(contract, exchange, system));
            messages.set(contract.type(), message(contract, system));
            if (!BinaryForm.headersOf(contract).isObject())
                schemas.set(
                        className(contract) + "Message",
                        BinaryForm.isShort(contract) ? shortForm(contract) : envelope(contract));
            if (BinaryForm.hasCodec(contract))
                schemas.putObject(className(contract)).put("type", "string").put("format", "binary");
            else addSchemas(schemas, contract);
        }
        return JSON.writeValueAsString(document) + "\n";
    }

    /** Returns the channel. A reply has no address, because it goes to the queue that its command names. */
    private static ObjectNode channel(Contract contract, String exchange, String system) {
        var channel = JSON.createObjectNode();
        if (contract.kind().equals("reply")) channel.putNull("address");
        else if (system.equals(KAFKA)) putTopic(channel, contract, exchange);
        else channel.put("address", contract.routingKey());
        channel.putObject("messages")
                .putObject(contract.type())
                .put("$ref", "#/components/messages/" + contract.type());
        if (system.equals(RABBITMQ) && !exchange.isEmpty()) {
            var amqp = channel.putObject("bindings").putObject("amqp").put("is", "routingKey");
            amqp.putObject("exchange")
                    .put("name", exchange)
                    .put("type", "topic")
                    .put("durable", true);
        }
        return channel;
    }

    private static void putTopic(ObjectNode channel, Contract contract, String exchange) {
        boolean isToQueue = exchange.isEmpty();
        channel.put("address", isToQueue ? "{prefix}.queue." + contract.routingKey() : exchange);
        if (isToQueue) channel.putObject("parameters").putObject("prefix").put("default", "tidings");
    }

    private static void addOperations(ObjectNode operations, String action, Contract contract) {
        for (var exchange : contract.exchanges()) {
            var channel = channelName(contract, exchange);
            var operation = operations.putObject(action + "." + channel).put("action", action);
            operation.putObject("channel").put("$ref", "#/channels/" + channel);
        }
    }

    /** No type has an underscore in its name. */
    private static String channelName(Contract contract, String exchange) {
        return exchange.equals(contract.exchange())
                ? contract.type()
                : contract.type() + "_" + exchange.replaceAll("[^\\w.-]", "_");
    }

    private static ObjectNode message(Contract contract, String system) {
        var message = JSON.createObjectNode().put("name", contract.type()).put("title", contract.type());
        boolean isBinary = BinaryForm.headersOf(contract).isObject();
        var ofData = BinaryForm.hasCodec(contract) ? "application/octet-stream" : "application/json";
        if (isBinary) message.put("contentType", ofData).set("headers", headers(contract, system));
        else if (BinaryForm.isShort(contract)) message.put("contentType", "application/json");
        if (system.equals(KAFKA)) message.putObject("bindings").putObject(KAFKA).set("key", key(contract));
        message.putObject("payload").put("$ref", SCHEMAS + className(contract) + (isBinary ? "" : "Message"));
        return message;
    }

    private static ObjectNode key(Contract contract) {
        var key = JSON.createObjectNode();
        return switch (BinaryForm.headersOf(contract).path(KEY_TYPE).asString("")) {
            case "long" -> key.put("type", "integer").put("format", "int64");
            case "int" -> key.put("type", "integer").put("format", "int32");
            default -> key.put("type", "string");
        };
    }

    private static ObjectNode headers(Contract contract, String system) {
        var prefix = system.equals(KAFKA) ? "ce_" : "cloudEvents_";
        var schema = JSON.createObjectNode().put("type", "object");
        var headers = schema.putObject("properties");
        headers.putObject(prefix + "specversion").put("const", "1.0");
        headers.putObject(prefix + "id").put("type", "string");
        headers.putObject(prefix + "source").put("type", "string").put("format", "uri-reference");
        headers.putObject(prefix + "type").put("const", contract.type());
        headers.putObject(prefix + "time").put("type", "string").put("format", "date-time");
        for (var declared : BinaryForm.headersOf(contract).properties())
            headers.putObject(declared.getKey()).set("const", declared.getValue());
        if (system.equals(KAFKA)) headers.remove(KEY_TYPE);
        return schema;
    }

    private static ObjectNode shortForm(Contract contract) {
        var envelope = JSON.createObjectNode().put("type", "object");
        var attributes = envelope.putObject("properties");
        attributes.putObject("id").put("type", "string");
        attributes.putObject("timestamp").put("type", "string").put("format", "date-time");
        attributes.putObject("type").put("const", contract.type());
        attributes.putObject("data").put("$ref", SCHEMAS + className(contract));
        envelope.putArray("required").add("id").add("timestamp").add("type").add("data");
        return envelope;
    }

    private static ObjectNode envelope(Contract contract) {
        var envelope = JSON.createObjectNode().put("type", "object");
        var attributes = envelope.putObject("properties");
        attributes.putObject("specversion").put("const", "1.0");
        attributes.putObject("id").put("type", "string");
        attributes.putObject("source").put("type", "string").put("format", "uri-reference");
        attributes.putObject("type").put("const", contract.type());
        attributes.putObject("time").put("type", "string").put("format", "date-time");
        attributes.putObject("data").put("$ref", SCHEMAS + className(contract));
        envelope.putArray("required")
                .add("specversion")
                .add("id")
                .add("source")
                .add("type")
                .add("data");
        return envelope;
    }

    /** Adds the schemas of a contract, under names that code generators can use for classes. */
    private static void addSchemas(ObjectNode schemas, Contract contract) {
        for (var definition : contract.data().path(SchemaJson.DEFINITIONS).properties())
            schemas.set(
                    nameOf(definition.getKey(), contract),
                    moved(definition.getValue().deepCopy(), contract));
    }

    /** Returns the name of a definition. The data itself is named after the message type. */
    private static String nameOf(String definition, Contract contract) {
        boolean isRoot = contract.described().root() instanceof Reference(var root) && root.equals(definition);
        return isRoot ? className(contract) : className(contract) + "_" + definition;
    }

    /** Returns {@code OrderPlaced} for {@code order.placed}. */
    private static String className(Contract contract) {
        return Stream.of(contract.type().split("[^A-Za-z0-9]+", -1))
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
    }

    private static JsonNode moved(JsonNode schema, Contract contract) {
        if (schema instanceof ObjectNode object) {
            var reference = object.path("$ref").asString("");
            if (reference.startsWith(SchemaJson.TO_DEFINITION))
                object.put("$ref", SCHEMAS + nameOf(reference.substring(SchemaJson.TO_DEFINITION.length()), contract));
            for (var member : object.properties()) moved(member.getValue(), contract);
        }
        if (schema instanceof ArrayNode array) for (var element : array) moved(element, contract);
        return schema;
    }
}
