package dev.tidings.benchmarks.contender.kafka;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.benchmarks.contender.Tally;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release-tools")
class WaitingHandlerTest {

    @Test
    void an_event_that_overtakes_one_of_its_key_fails_the_turn() throws InterruptedException {
        var handler = new WaitingHandler(new Tally());
        handler.handle(Numbered.of(3, 0));
        handler.handle(Numbered.of(7, 1));
        handler.handle(Numbered.of(7, 0));

        assertThatThrownBy(handler::requireOrder).hasMessage("the order is broken: key 7 got event 1 instead of 0.");
    }
}
