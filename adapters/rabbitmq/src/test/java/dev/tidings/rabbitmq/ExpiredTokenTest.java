package dev.tidings.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RabbitMQ keeps a connection open after its OAuth 2 token has expired, and refuses each request on it. */
@Tag("rabbitmq")
@Tag("release-large")
class ExpiredTokenTest {

    private static final int LIFETIME_SECONDS = 5;

    private final AtomicLong lastExpiry = new AtomicLong();

    @Test
    void both_connections_log_in_again(@TempDir Path directory) throws Exception {
        var keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        var deliveries = new LinkedBlockingQueue<Delivery>();
        try (var node = nodeThatTrusts(keys.getPublic(), directory);
                var broker = PatientClient.builder(node.uri())
                        .credentials(() -> new RabbitCredentials("shop", token(keys.getPrivate())))
                        .build()) {
            broker.start();
            broker.declare(Topology.empty().queue("early").queue("late"));
            broker.consume("early", 1, Delivery::ack);
            await().until(() -> node.ctl("list_consumers").contains("early"));
            await().until(() -> Instant.now().getEpochSecond() > lastExpiry.get());

            var message = new OutgoingMessage("", "late", MessageProperties.none(), new byte[] {1});
            await().until(
                            () -> broker.publish(message, null, true)
                                    .toCompletableFuture()
                                    .get(),
                            PublishOutcome.Confirmed.class::isInstance);
            broker.consume("late", 1, deliveries::add);

            await().until(() -> !deliveries.isEmpty());
        }
    }

    private static RabbitNode nodeThatTrusts(PublicKey key, Path directory) throws IOException {
        var pem = Files.writeString(
                directory.resolve("key.pem"),
                "-----BEGIN PUBLIC KEY-----\n" + Base64.getEncoder().encodeToString(key.getEncoded())
                        + "\n-----END PUBLIC KEY-----\n");
        return RabbitNode.builder()
                .plugins("rabbitmq_auth_backend_oauth2")
                .config(
                        "auth_backends.1 = rabbit_auth_backend_oauth2",
                        "auth_oauth2.resource_server_id = rabbit",
                        "auth_oauth2.signing_keys.test = " + pem)
                .start();
    }

    private String token(PrivateKey key) {
        long expiry = lastExpiry.accumulateAndGet(Instant.now().getEpochSecond() + LIFETIME_SECONDS, Math::max);
        var claims = """
            {"sub": "shop", "aud": ["rabbit"], "exp": %d,
             "scope": ["rabbit.configure:*/*", "rabbit.write:*/*", "rabbit.read:*/*"]}""".formatted(expiry);
        var content = base64("{\"alg\": \"RS256\", \"kid\": \"test\"}".getBytes(UTF_8)) + "."
                + base64(claims.getBytes(UTF_8));
        try {
            var signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(key);
            signature.update(content.getBytes(UTF_8));
            return content + "." + base64(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
