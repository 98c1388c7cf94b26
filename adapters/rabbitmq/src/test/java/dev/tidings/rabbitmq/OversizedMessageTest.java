package dev.tidings.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.testkit.contract.broker.Names;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A consumer with a heap of 128 MB, in a process of its own. */
@Tag("rabbitmq")
@Tag("faults")
class OversizedMessageTest {

    private static final int SIZE = 60_000_000;

    @RegisterExtension
    final WatchedConnection rabbit = new WatchedConnection();

    private final String queue = Names.fresh().queue();

    @Test
    void a_message_that_does_not_fit_into_the_heap_is_kept_and_named_and_others_go_on(@TempDir Path directory)
            throws Exception {
        var operator = rabbit.operator();
        operator.queueDeclare(queue, true, false, false, Map.of());
        var named = new AMQP.BasicProperties.Builder().messageId("the-film").build();
        operator.basicPublish("", queue, named, new byte[SIZE]);
        operator.basicPublish("", queue, null, "the next".getBytes(UTF_8));
        var output = directory.resolve("output");

        var consumer = start(SmallConsumer.class, output);
        try {
            await().untilAsserted(() -> assertThat(Files.readString(output))
                    .contains("got the next")
                    .contains("id=the-film has 60000000 bytes", "max_message_size"));
        } finally {
            consumer.destroyForcibly().waitFor();
        }

        assertThat(Files.readString(output).lines()).containsOnlyOnce("got the next");
        var kept = await().until(() -> operator.basicGet(queue, true), Objects::nonNull);
        assertThat(kept.getBody().length).isEqualTo(SIZE);
        operator.queueDelete(queue);
    }

    @Test
    void a_temporary_queue_with_such_a_message_is_replaced(@TempDir Path directory) throws Exception {
        var output = directory.resolve("output");
        var consumer = start(SmallTemporaryConsumer.class, output);
        try {
            var address = await().until(() -> addressesIn(output), created -> created.size() == 1);

            rabbit.operator().basicPublish("", address.getFirst(), null, new byte[SIZE]);

            await().until(() -> addressesIn(output).size() == 2);
        } finally {
            consumer.destroyForcibly().waitFor();
        }
    }

    private List<String> addressesIn(Path output) throws IOException {
        return Files.readAllLines(output).stream()
                .filter(line -> line.startsWith(queue + ".tmp-") && line.endsWith(" created"))
                .map(line -> line.replace(" created", ""))
                .toList();
    }

    private Process start(Class<?> program, Path output) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName(),
                        RabbitNode.shared().uri().toString(),
                        queue)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /** Prints the bodies and the broker's conditions, until its input ends with the test's process. */
    public static final class SmallConsumer {

        private SmallConsumer() {}

        public static void main(String[] arguments) throws IOException {
            try (var broker = RabbitBroker.builder(URI.create(arguments[0])).build()) {
                broker.start();
                broker.consume(arguments[1], 2, delivery -> {
                    delivery.ack();
                    System.out.println("got " + new String(delivery.message().body(), UTF_8));
                    broker.conditions().forEach(System.out::println);
                });
                System.in.readAllBytes();
            }
        }
    }

    /** Prints the address of each temporary queue. */
    public static final class SmallTemporaryConsumer implements TemporaryConsumer {

        public static void main(String[] arguments) throws IOException {
            try (var broker = RabbitBroker.builder(URI.create(arguments[0])).build()) {
                broker.start();
                broker.consumeTemporary(arguments[1], Set.of(), 2, new SmallTemporaryConsumer());
                System.in.readAllBytes();
            }
        }

        @Override
        public void created(String address) {
            System.out.println(address + " created");
        }

        @Override
        public void delivered(Delivery delivery) {
            delivery.ack();
        }

        @Override
        public void lost(String address) {}
    }
}
