package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.MessageProperties;
import dev.tidings.spi.OutgoingMessage;
import java.util.ArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InFlightTest {

    private final InFlight inFlight = new InFlight();

    @Test
    void a_publish_can_be_removed_only_once() {
        var first = add(1);
        var second = add(2);

        assertThat(inFlight.remove(2)).isSameAs(second);
        assertThat(inFlight.remove(2)).isNull();
        assertThat(inFlight.remove(1)).isSameAs(first);
        assertThat(inFlight.remove(3)).isNull();
    }

    @Test
    void the_lowest_is_the_first_without_a_verdict() {
        for (int number = 1; number <= 3; number++) add(number);

        inFlight.remove(2);
        assertThat(inFlight.lowest()).isEqualTo(1);
        inFlight.remove(1);
        assertThat(inFlight.lowest()).isEqualTo(3);
    }

    @Test
    void a_late_publish_stays_while_thousands_pass_it() {
        var waiting = add(1);
        var last = new ArrayList<Publish>();
        for (int number = 2; number <= 5_000; number++) {
            last.add(add(number));
            if (number > 100) assertThat(inFlight.remove(number - 50)).isSameAs(last.get(number - 52));
        }

        assertThat(inFlight.lowest()).isEqualTo(1);
        assertThat(inFlight.remove(1)).isSameAs(waiting);
        assertThat(inFlight.remove(5_000)).isSameAs(last.getLast());
    }

    @Test
    void a_number_out_of_turn_is_a_fault() {
        add(1);

        assertThatThrownBy(() -> add(3))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("publish 3 follows 1");
    }

    @ParameterizedTest
    @ValueSource(ints = {256, 600})
    void a_full_ring_keeps_each_publish_once(int count) {
        add(1);
        inFlight.remove(1);
        var all = LongStream.range(2, 2 + count).mapToObj(this::add).toList();

        assertThat(inFlight.highest()).isEqualTo(count + 1);
        assertThat(inFlight.get(count + 2)).isNull();
        assertThat(inFlight.remove(count + 2)).isNull();
        assertThat(inFlight.matching(any -> true))
                .extracting(InFlight.Numbered::publish)
                .isEqualTo(all);
    }

    @Test
    void the_ring_also_grows_after_many_turns() {
        for (int number = 1; number <= 1_000; number++) {
            add(number);
            inFlight.remove(number);
        }

        var all = LongStream.rangeClosed(1_001, 1_300).mapToObj(this::add).toList();

        assertThat(inFlight.get(1_001)).isSameAs(all.getFirst());
    }

    private Publish add(long number) {
        var message = new OutgoingMessage("e", "k", MessageProperties.none(), new byte[0]);
        var publish = new Publish(message, () -> {});
        inFlight.add(number, publish);
        return publish;
    }
}
