package dev.tidings.e2e.bridge;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.EventType;
import dev.tidings.ForeignMessage;
import dev.tidings.Sink;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Broker;
import dev.tidings.testkit.Patience;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.elasticmq.rest.sqs.SQSRestServerBuilder;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** The processes of {@link BridgeCrashTest}. The arguments are a role, the JDBC URL, and the peer's address. */
public final class Shore {

    static final int SHIPS = 100;
    static final String SENDER = "sender";
    static final String RECEIVER = "receiver";
    static final String SQS = "sqs";
    private static final String QUEUE = "ships.fifo";

    private static final String NEXT = """
        update ship set loads = loads + 1
         where ship = ? and loads < (select loads from allowance) returning loads""";

    @EventType("ship.loaded")
    record Loaded(@Subject String ship, int loads) {}

    private Shore() {}

    public static void main(String[] arguments) throws Exception {
        var peer = URI.create(arguments[2]);
        if (arguments[0].equals(SQS)) {
            SQSRestServerBuilder.withInterface(peer.getHost())
                    .withPort(peer.getPort())
                    .start()
                    .waitUntilStarted();
            return;
        }
        var pool = new HikariDataSource();
        pool.setJdbcUrl(arguments[1]);
        var builder = Tidings.builder()
                .source("urn:test:" + arguments[0])
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(pool, arguments[0]).migrate())
                .types(Loaded.class);
        if (arguments[0].equals(SENDER)) send(builder.broker(PostgresBroker.of(pool)), peer);
        else receive(builder, pool, peer);
    }

    static boolean isSqs(URI peer) {
        return peer.getScheme().equals("http");
    }

    /** The SDK gets all that it would otherwise look up. */
    static SqsClient sqsAt(URI peer) {
        return SqsClient.builder()
                .endpointOverride(peer)
                .region(Region.EU_WEST_1)
                .defaultsMode(DefaultsMode.STANDARD)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("none", "none")))
                .build();
    }

    static void createQueue(SqsClient sqs) {
        sqs.createQueue(request -> request.queueName(QUEUE)
                .attributes(Map.of(QueueAttributeName.FIFO_QUEUE, "true", QueueAttributeName.VISIBILITY_TIMEOUT, "5")));
    }

    private static String urlOf(URI peer) {
        return peer + "/000000000000/" + QUEUE;
    }

    /** Each send has a new deduplication id, as after the five minutes of SQS. So all duplicates reach the inbox. */
    private static Sink sinkTo(URI peer) {
        if (!isSqs(peer))
            return Sink.to(KafkaBroker.builder(peer.getAuthority(), SENDER).build());
        var sqs = sqsAt(peer);
        return event -> {
            sqs.sendMessage(request -> request.queueUrl(urlOf(peer))
                    .messageBody(event.cloudEvent())
                    .messageGroupId(event.key())
                    .messageDeduplicationId(UUID.randomUUID().toString()));
            return completedFuture(null);
        };
    }

    private static void send(Tidings.Builder builder, URI peer) {
        var tidings = builder.subscribe(Subscription.of("out").forward("ship.events", "#", sinkTo(peer)))
                .build();
        tidings.start();
        repeat(() -> {
            boolean hasLoaded = false;
            for (int ship = 0; ship < SHIPS; ship++) hasLoaded |= load(tidings, ship);
            return hasLoaded;
        });
    }

    private static boolean load(Tidings tidings, int ship) {
        return tidings.callInTransaction(tx -> {
            try (var next = tx.connection().prepareStatement(NEXT)) {
                next.setInt(1, ship);
                try (var row = next.executeQuery()) {
                    if (!row.next()) return false;
                    tx.publish(new Loaded(String.valueOf(ship), row.getInt(1)));
                    return true;
                }
            }
        });
    }

    private static void receive(Tidings.Builder builder, DataSource pool, URI peer) {
        Broker broker = isSqs(peer)
                ? PostgresBroker.builder(pool).schema("far_queues").build()
                : KafkaBroker.builder(peer.getAuthority(), RECEIVER).build();
        var subscription = Subscription.of("in").ordered().on(Loaded.class, (message, tx) -> {
            try (var insert = tx.connection().prepareStatement("insert into effect (ship, loads) values (?::int, ?)")) {
                insert.setString(1, message.data().ship());
                insert.setInt(2, message.data().loads());
                insert.execute();
            }
        });
        var tidings = builder.broker(broker)
                .startTimeout(Patience.OF_CONTRACTS)
                .subscribe(subscription)
                .build();
        tidings.start();
        System.out.println("receiving");
        if (!isSqs(peer)) return;
        var sqs = sqsAt(peer);
        repeat(() -> {
            var messages = sqs.receiveMessage(
                            request -> request.queueUrl(urlOf(peer)).maxNumberOfMessages(10))
                    .messages();
            for (var message : messages) tidings.accept("in", ForeignMessage.cloudEvent(message.body()));
            if (messages.isEmpty()) return false;
            var entries = messages.stream()
                    .map(each -> DeleteMessageBatchRequestEntry.builder()
                            .id(each.messageId())
                            .receiptHandle(each.receiptHandle())
                            .build())
                    .toList();
            sqs.deleteMessageBatch(request -> request.queueUrl(urlOf(peer)).entries(entries));
            return true;
        });
    }

    /** @param round returns whether it has found work */
    private static void repeat(BooleanSupplier round) {
        while (true) {
            try {
                if (round.getAsBoolean()) continue;
            } catch (RuntimeException e) {
                System.out.println("round failed: " + e);
            }
            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
        }
    }
}
