package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.internal.publish.Copy;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class PublishTest {

    @Test
    void a_second_verdict_changes_nothing_and_frees_no_place() {
        var places = new Semaphore(0);
        var message = new OutgoingMessage("e", "k", MessageProperties.none(), new byte[0]);
        var publish = new Publish(message, places::release);

        publish.settle(new PublishOutcome.Confirmed());
        publish.settle(new PublishOutcome.Unknown(Duration.ZERO));

        assertThat(publish.settled()).isCompletedWithValue(new PublishOutcome.Confirmed());
        assertThat(places.availablePermits()).isEqualTo(1);
    }

    @Test
    void a_suspect_is_no_first_copy() {
        var properties = MessageProperties.none().headers(Map.of(Copy.HEADER, "first", "tenant", "acme"));
        var publish = new Publish(new OutgoingMessage("e", "k", properties, new byte[0]), () -> {});
        assertThat(publish.message().properties()).isEqualTo(properties);

        publish.suspected();

        assertThat(publish.message().properties().headers()).containsOnlyKeys("tenant");
    }

    @Test
    void only_the_first_caller_claims_a_publish() {
        var publish = new Publish(new OutgoingMessage("e", "k", MessageProperties.none(), new byte[0]), () -> {});

        assertThat(publish.claim()).isTrue();
        assertThat(publish.claim()).isFalse();
    }

    @Test
    void an_unknown_outcome_says_how_long_it_waited() {
        var publish = new Publish(new OutgoingMessage("e", "k", MessageProperties.none(), new byte[0]), () -> {});

        publish.written(System.nanoTime() - Duration.ofDays(1_000).toNanos());

        assertThat(((PublishOutcome.Unknown) publish.unknown()).waited().toDays())
                .isEqualTo(1_000);
    }
}
