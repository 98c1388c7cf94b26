package dev.tidings.simulation.engines;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.monitoring.QueueSample.Age;
import dev.tidings.spi.monitoring.QueueSample.Certainty;
import dev.tidings.spi.monitoring.Sample;
import dev.tidings.spi.monitoring.TidingsListener;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The age of messages whose publishers give no time or a wrong one. A handler takes as many minutes as its bell says. */
class QueueAgesTest implements TidingsListener {

    private final Stage stage = new Stage();
    private final List<Age> ages = new ArrayList<>();
    private Duration sampledAt = Duration.ZERO;

    @SuppressWarnings("NullAway.Init") // each test starts it
    private Stage.Instance instance;

    private int sent;

    @Override
    public void sampled(Sample sample) {
        ages.add(sample.queues().getFirst().oldest());
        sampledAt = stage.now();
    }

    private void start(UnaryOperator<Subscription> settings) {
        instance = stage.start(
                "one",
                its -> settings.apply(Subscription.of(Stage.QUEUE)
                        .ageBudget(ofSeconds(30))
                        .on(
                                BellPressed.class,
                                (message, tx) ->
                                        its.waits(ofMinutes(message.data().time())))),
                builder -> builder.listener(this));
    }

    /** Starts an instance that has seen its queue empty for a while. */
    private void startIdle() {
        start(UnaryOperator.identity());
        stage.passes(ofSeconds(25));
    }

    private void send(BellPressed bell, Instant time, @Nullable Instant timestamp) {
        var message = Message.builder("id" + ++sent, URI.create("urn:stranger"), "bell.pressed", bell)
                .subject(bell.door())
                .time(time)
                .build();
        var properties = new MessageProperties(null, null, null, null, null, null, null, timestamp, Map.of());
        var stranger = stage.broker().connect();
        stranger.start();
        stranger.publish(
                new OutgoingMessage(
                        "",
                        Stage.QUEUE,
                        properties,
                        stage.format().encode(message).body()),
                null,
                true);
    }

    /** Sends a message that has no time of its own, as a bare one. */
    private void sendBare(@Nullable Instant timestamp) {
        send(new BellPressed("north", 10), Message.UNKNOWN_TIME, timestamp);
    }

    private void sendCloudEvent(@Nullable Instant timestamp) {
        send(new BellPressed("north", 10), instance.time(), timestamp);
    }

    /** Checks the first sample after 32 seconds. */
    private void assertAgeSince(Duration published, Certainty certainty, Duration mayExceedBy) {
        stage.passes(ofSeconds(32));
        int before = ages.size();
        stage.until(() -> ages.size() > before);
        assertThat(stage.deadLetters()).isEmpty();
        var truth = sampledAt.minus(published);
        assertThat(ages.getLast().certainty()).isEqualTo(certainty);
        assertThat(ages.getLast().age())
                .isBetween(truth.minusMillis(200), truth.plus(mayExceedBy).plusMillis(200));
    }

    @Test
    void a_cloud_event_without_a_timestamp_has_the_age_of_its_time() {
        start(subscription -> subscription.concurrency(1));
        stage.passes(ofSeconds(1));
        sendCloudEvent(null);
        sendCloudEvent(null); // waits, and is not decoded yet

        assertAgeSince(stage.now(), Certainty.EXACT, Duration.ZERO);
        stage.passes(ofSeconds(1));
        assertThat(instance.lateMessages()).containsOnlyKeys(Stage.QUEUE);
    }

    @Test
    void a_timestamp_in_milliseconds_gives_way_to_the_time_of_the_event() {
        startIdle();
        sendCloudEvent(Instant.ofEpochSecond(instance.time().toEpochMilli()));

        assertAgeSince(stage.now(), Certainty.EXACT, Duration.ZERO);
    }

    @Test
    void a_timestamp_in_whole_seconds_adds_nothing_to_the_age() {
        startIdle();
        stage.passes(Duration.ofNanos(1_900_000_000L - instance.time().get(ChronoField.NANO_OF_SECOND)));
        sendCloudEvent(Instant.ofEpochSecond(instance.time().getEpochSecond()));

        assertAgeSince(stage.now(), Certainty.EXACT, Duration.ZERO);
    }

    @Test
    void a_message_without_any_time_dates_from_the_last_empty_sample_and_is_late() {
        startIdle();
        sendBare(null);

        assertAgeSince(stage.now(), Certainty.ESTIMATE, ofSeconds(10));
        stage.passes(ofSeconds(1));
        assertThat(instance.lateMessages()).containsOnlyKeys(Stage.QUEUE);
    }

    @Test
    void a_time_from_the_future_counts_as_none() {
        startIdle();
        sendBare(instance.time().plus(Duration.ofHours(2)));

        assertAgeSince(stage.now(), Certainty.ESTIMATE, ofSeconds(10));
    }

    @Test
    void a_timestamp_of_zero_counts_as_none() {
        startIdle();
        sendBare(Instant.EPOCH);

        assertAgeSince(stage.now(), Certainty.ESTIMATE, ofSeconds(10));
    }

    @Test
    void a_message_without_any_time_from_before_the_start_has_no_age_even_beside_a_fresh_one() {
        start(UnaryOperator.identity());
        stage.passes(ofSeconds(1));
        instance.kill();
        sendBare(null);
        stage.passes(ofMinutes(5));
        instance.start();
        stage.passes(ofSeconds(35));
        assertThat(ages.getLast()).isEqualTo(Age.UNKNOWN);

        sendBare(instance.time());
        int before = ages.size();
        stage.until(() -> ages.size() > before);

        assertThat(ages.getLast()).isEqualTo(Age.UNKNOWN);
    }

    @Test
    void a_message_that_has_waited_for_its_subject_counts_behind_fresher_ones() {
        start(subscription -> subscription.ordered().concurrency(1));
        stage.passes(ofSeconds(1));
        var published = stage.now();
        for (int i = 0; i < 2; i++) send(new BellPressed("north", 1), instance.time(), instance.time());
        stage.passes(ofSeconds(50));
        for (var door : List.of("south", "west")) send(new BellPressed(door, 10), instance.time(), instance.time());

        assertAgeSince(published, Certainty.EXACT, Duration.ZERO);
    }
}
