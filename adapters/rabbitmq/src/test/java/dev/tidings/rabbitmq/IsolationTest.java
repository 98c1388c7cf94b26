package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Connection;
import dev.tidings.MessageProperties;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every suspect gets a verdict, even if its trial fails. */
@Tag("faults")
class IsolationTest {

    private final List<Publish> culprits = new CopyOnWriteArrayList<>();
    private Connection connection;
    private final List<ConfirmingChannel> opened = new ArrayList<>();

    @BeforeEach
    void connect() throws Exception {
        connection = SharedBroker.connect();
    }

    @AfterEach
    void disconnect() {
        connection.abort();
    }

    @Test
    void only_the_culprits_are_refused() throws Exception {
        var suspects = suspects(10);
        suspects.set(3, to("missing"));
        suspects.set(8, to("missing"));

        new Isolation(this::open, (publish, refusal) -> culprits.add(publish)).resolve(suspects);

        assertThat(culprits).containsExactly(suspects.get(3), suspects.get(8));
        assertThat(opened).noneMatch(ConfirmingChannel::isOpen);
        for (var each : suspects)
            assertThat(outcome(each))
                    .isInstanceOf(
                            culprits.contains(each) ? PublishOutcome.Refused.class : PublishOutcome.Unroutable.class);
    }

    @Test
    void suspects_after_the_last_trial_are_sent_again() throws Exception {
        var suspects = new ArrayList<>(
                IntStream.range(0, 300).mapToObj(i -> to("missing")).toList());

        new Isolation(this::open, (publish, refusal) -> culprits.add(publish)).resolve(suspects);

        assertThat(culprits).isNotEmpty();
        suspects.removeAll(culprits);
        assertThat(suspects).isNotEmpty().allMatch(each -> Publish.AGAIN.equals(outcome(each)));
    }

    @Test
    void a_connection_lost_midway_leaves_no_suspect_without_verdict() {
        var suspects = suspects(8);
        suspects.set(7, to("missing"));
        var isolation = new Isolation(
                closed -> {
                    var channel = open(closed);
                    if (opened.size() == 2) connection.abort();
                    return channel;
                },
                (publish, refusal) -> culprits.add(publish));

        assertThatThrownBy(() -> isolation.resolve(suspects)).isInstanceOf(IOException.class);

        assertThat(suspects).allMatch(each -> each.settled().isDone());
        assertThat(suspects.subList(4, 8)).allMatch(each -> Publish.AGAIN.equals(outcome(each)));
    }

    @Test
    void h34_an_error_midway_leaves_no_suspect_without_verdict() {
        var suspects = suspects(8);
        var isolation = new Isolation(
                closed -> {
                    if (opened.size() == 1) throw new LinkageError("as this test wants it");
                    return open(closed);
                },
                (publish, refusal) -> culprits.add(publish));

        assertThatThrownBy(() -> isolation.resolve(suspects)).isInstanceOf(LinkageError.class);

        assertThat(suspects).allMatch(each -> each.settled().isDone());
    }

    /** After a failed write, the client closes the channel itself. */
    @Test
    void publishes_on_our_closed_channel_get_a_verdict() throws Exception {
        var publish = to("missing");

        var refusal = Isolation.alone(
                closed -> {
                    var channel = open(closed);
                    channel.close();
                    return channel;
                },
                publish);

        assertThat(refusal).isNull();
        assertThat(outcome(publish)).isInstanceOf(PublishOutcome.NotSent.class);
    }

    @Test
    void suspects_that_a_trial_never_wrote_are_tried_again() throws Exception {
        var suspects = suspects(2);
        Isolation.Channels firstIsClosed = listener -> {
            var channel = open(listener);
            if (opened.size() == 1) {
                channel.add(to("missing"));
                await().until(() -> !channel.isOpen());
            }
            return channel;
        };

        new Isolation(firstIsClosed, (publish, refusal) -> {}).resolve(suspects);

        assertThat(suspects).allMatch(each -> outcome(each) instanceof PublishOutcome.Unroutable);
    }

    private ConfirmingChannel open(ConfirmingChannel.Listener listener) throws IOException {
        opened.add(ConfirmingChannel.open(connection, Duration.ofMinutes(5), listener));
        return opened.getLast();
    }

    private static List<Publish> suspects(int count) {
        return new ArrayList<>(
                IntStream.range(0, count).mapToObj(i -> to("amq.topic")).toList());
    }

    private static Publish to(String exchange) {
        return new Publish(new OutgoingMessage(exchange, "nobody", MessageProperties.none(), new byte[1]), () -> {});
    }

    private static PublishOutcome outcome(Publish publish) {
        return publish.settled().getNow(null);
    }
}
