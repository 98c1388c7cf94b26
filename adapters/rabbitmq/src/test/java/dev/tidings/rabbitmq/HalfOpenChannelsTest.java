package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * H34: after an Error during its preparation, a channel would stay open and unused. The connection is a stand-in,
 * because no broker makes its client throw an Error.
 */
class HalfOpenChannelsTest {

    private final List<String> calls = new CopyOnWriteArrayList<>();

    @Test
    void an_error_leaves_no_publishing_channel_open() {
        assertThatThrownBy(
                        () -> ConfirmingChannel.open(connection("confirmSelect"), Duration.ofMinutes(5), signal -> {}))
                .isInstanceOf(LinkageError.class);

        assertThat(calls).contains("confirmSelect").endsWith("abort");
    }

    @Test
    void an_error_leaves_no_consuming_channel_open() {
        try (var clock = Executors.newSingleThreadScheduledExecutor()) {
            var reader = new QueueReader("a.queue", 1, delivery -> {}, () -> {}, clock, new Conditions());

            assertThatThrownBy(() -> reader.readOn(connection("basicConsume"), false, false))
                    .isInstanceOf(LinkageError.class);

            assertThat(calls).contains("basicConsume").endsWith("abort");
        }
    }

    private Connection connection(String failing) {
        return standIn(Connection.class, failing);
    }

    private <T> T standIn(Class<T> type, String failing) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> answer(method.getName(), failing)));
    }

    private @Nullable Object answer(String method, String failing) {
        calls.add(method);
        if (method.equals(failing)) throw new LinkageError("as this test wants it");
        return switch (method) {
            case "createChannel" -> standIn(Channel.class, failing);
            case "getConnection" -> connection(failing);
            case "hashCode" -> 0;
            case "isOpen" -> true;
            default -> null;
        };
    }
}
