package dev.tidings.internal.consumer.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.internal.inbox.LinkedInbox;
import dev.tidings.internal.publish.Copy;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.Environment;
import dev.tidings.spi.IncomingMessage;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Linked queues share their inbox, and each may get the first copy of a message. */
@SuppressWarnings("NullAway") // an admission needs none of the missing parts
class LinkedFirstCopyTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final LinkedInbox inbox = new LinkedInbox(
            stub(Inbox.class, Map.of("look", List.of(DeduplicationResult.UNSEEN, DeduplicationResult.SEEN))));

    @Test
    void a_linked_queue_looks_up_a_first_copy() throws Exception {
        inbox.link(Map.of("new", Map.of("", Set.of("new", "former"))));

        assertThat(admit("new")).isInstanceOf(Admission.Duplicate.class);
        assertThat(admit("unlinked")).isInstanceOf(Admission.Handle.class);
    }

    private Admission admit(String queue) throws Exception {
        var id = new TimeOrderedIds(() -> NOW, new SplittableRandom(1)).next().toString();
        var properties =
                new MessageProperties(null, null, id, null, null, null, "urn:a", NOW, Map.of(Copy.HEADER, "first"));
        var incoming = new IncomingMessage(queue, "", "", properties, new byte[0]);
        var delivery = stub(Delivery.class, Map.of("message", incoming, "redelivered", false));
        var memory = new InboxMemory(
                inbox,
                new SharedInboxQuery(inbox),
                null,
                null,
                stub(Environment.class, Map.of("now", NOW, "nanoTime", 0L)));
        return new IdempotentReceiver(
                        QueueSubscription.of(queue).skipReusedIds(),
                        memory,
                        new UnhandledCopies(QueueOrder.NONE, null, null, null, null),
                        null,
                        most -> List.of())
                .admit(
                        new InboundMessage.FromBroker(delivery, null, null, 0),
                        Message.builder(id, URI.create("urn:a"), "a.b", "data")
                                .time(NOW)
                                .build());
    }

    private static <T> T stub(Class<T> type, Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.get(method.getName())));
    }
}
