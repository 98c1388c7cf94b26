package dev.tidings.testkit.contract.sink;

import dev.tidings.ForwardedEvent;
import dev.tidings.Message;
import dev.tidings.RawData;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An event of the contract. Its texts need no escapes in JSON. */
record SampleEvent(Message<RawData> message) implements ForwardedEvent {

    static SampleEvent about(@Nullable String subject) {
        var data = new RawData("sample.events", "sample.sent", "{\"number\":1}");
        return new SampleEvent(
                Message.builder(UUID.randomUUID().toString(), URI.create("urn:tidings:contract"), "sample.sent", data)
                        .time(Instant.now())
                        .subject(subject)
                        .build());
    }

    @Override
    public String cloudEvent() {
        var subject = subject() == null ? "" : "\"subject\":\"" + subject() + "\",";
        return """
            {"specversion":"1.0","id":"%s","source":"%s","type":"%s","time":"%s",%s"data":%s}\
            """.formatted(id(), message.source(), type(), message.time(), subject, data());
    }

    @Override
    public String key() {
        var subject = subject();
        return subject == null ? id() : subject;
    }

    @Override
    public Map<String, String> headers() {
        return Map.of();
    }
}
