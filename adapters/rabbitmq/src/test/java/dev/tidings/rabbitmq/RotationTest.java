package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.BrokerStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class RotationTest {

    @Test
    void a_supplier_that_throws_is_asked_again_and_its_text_is_never_shown() {
        var isBack = new AtomicBoolean();
        var address = "amqp://nobody:wrong@127.0.0.1:" + SharedBroker.started().port() + "?connection_timeout=120000";
        try (var log = new CapturedLog();
                var broker = RabbitBroker.builder(RabbitAddress.parse(address))
                        .credentials(() -> {
                            if (!isBack.get()) throw new IllegalStateException("cannot parse s3cret");
                            return new RabbitCredentials("guest", "guest");
                        })
                        .build()) {
            broker.start();
            await().until(() -> broker.status() instanceof BrokerStatus.Disconnected(var reason)
                    && reason.endsWith("the supplier of credentials threw java.lang.IllegalStateException"));

            isBack.set(true);

            await().until(() -> broker.status() instanceof BrokerStatus.Connected);
            assertThat(log.text()).contains("the supplier of credentials threw").doesNotContain("s3cret");
        }
    }

    @Test
    void a_supplier_that_hangs_is_interrupted() {
        var interrupted = new CompletableFuture<Boolean>();
        var rotation = new Rotation(
                () -> {
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException e) {
                        interrupted.complete(true);
                    }
                    throw new IllegalStateException();
                },
                null);

        // On a slow machine, the timeout can end an attempt before the supplier has begun.
        await().until(() -> {
            assertThatThrownBy(() -> rotation.currentCredentials(Duration.ofMillis(50)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("did not return within the connection timeout");
            return interrupted.isDone();
        });
    }

    @Test
    @SuppressWarnings("NullAway")
    void a_supplier_that_returns_null_does_not_fall_back_to_the_default() {
        assertThatThrownBy(() -> new Rotation(null, () -> null).currentSslContext(Duration.ofHours(1)))
                .hasMessage("the supplier of the SSLContext returned null");
    }

    @Test
    void suppliers_that_the_address_would_ignore_are_refused() throws Exception {
        var certificates = SSLContext.getDefault();
        var plain = RabbitBroker.builder(RabbitAddress.parse("amqp://rabbit")).sslContexts(() -> certificates);
        var external = RabbitBroker.builder(RabbitAddress.parse("amqps://rabbit?auth_mechanism=external"))
                .credentials(() -> new RabbitCredentials("shop", "s3cret"));

        assertThatThrownBy(plain::build).hasMessageContaining("Use amqps");
        assertThatThrownBy(external::build).hasMessageContaining("uses no password");
    }
}
