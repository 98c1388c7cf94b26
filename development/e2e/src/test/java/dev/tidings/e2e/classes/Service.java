package dev.tidings.e2e.classes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.EventClass;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The format of a service that has started with one event class. */
record Service(MessageFormat format, MessageTypes types) {

    private static final String TYPE = "order.placed";

    static Service publishing(Class<?> type, Mapper mapper) {
        var types = MessageTypes.declaring(List.of(EventClass.of(type, TYPE)), UnaryOperator.identity());
        var format = mapper.format().mapping(types);
        format.requireWritable(types);
        return new Service(format, types);
    }

    static Service handling(Class<?> type, Mapper mapper) {
        var service = publishing(type, mapper);
        service.format.requireReadable(service.types);
        return service;
    }

    String write(Object event) {
        var message = Message.builder("1", URI.create("urn:test"), TYPE, event).build();
        return new String(format.encodeBinary(message).body(), UTF_8);
    }

    Object read(String json) {
        var properties = MessageProperties.none()
                .headers(Map.of(
                        "cloudEvents_specversion",
                        "1.0",
                        "cloudEvents_id",
                        "1",
                        "cloudEvents_source",
                        "urn:test",
                        "cloudEvents_type",
                        TYPE));
        return format.decode(new IncomingMessage("orders", "", "", properties, json.getBytes(UTF_8)), types)
                .data();
    }
}
