package dev.tidings.spring.test.club;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** The class path has no adapter for Kafka, and no property names a cluster. */
@SpringBootTest(
        properties = {
            "tidings.forward[0].queue=to-kafka",
            "tidings.forward[0].to=kafka",
            "tidings.forward[0].exchange=member.events",
            "tidings.forward[0].pattern=#"
        })
@AutoConfigureTidings
@Tag("faults")
class ForwardingTest {

    @Test
    void a_forwarder_from_properties_reaches_no_broker(
            @Autowired Members members, @Autowired TestMessages messages, @Autowired Tidings tidings) {
        members.join("Ada");

        messages.awaitHandled();

        assertThat(messages.published()).isNotEmpty();
        assertThat(tidings.troubles()).map(Trouble::code).doesNotContain("sink-fails");
    }
}
