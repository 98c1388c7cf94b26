package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spi.Topology;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopologyPartTest {

    private static final List<TopologyPart> PARTS =
            TopologyPart.of(Topology.empty().orderedQueue("q").bind("e", "#", "q"));

    @ParameterizedTest
    @CsvSource({
        "exchange e, 403, DECLARE, configure permission on the exchange",
        "exchange e, 404, VERIFY, a durable topic exchange",
        "exchange e, 406, DECLARE, add its name to tidings.broker.existing-exchanges",
        "queue q, 406, DECLARE, add its name to tidings.broker.existing-queues",
        "queue q, 403, DECLARE, configure permission on the queue",
        "queue q, 405, DECLARE, Close the other connection",
        "queue q, 406, DECLARE, x-single-active-consumer=true",
        "binding of q to e by #, 403, DECLARE, write on the queue and read on the exchange",
        "binding of q to e by #, 404, DECLARE, as soon as the missing part exists",
        "binding of q to e by #, 406, DECLARE, a binding without arguments",
    })
    void each_refusal_of_a_part_has_its_remedy(String about, int code, TopologyMode mode, String remedy) {
        assertThat(PARTS)
                .filteredOn(part -> part.about().equals(about))
                .singleElement()
                .satisfies(part -> assertThat(part.remedy(code, mode)).contains(remedy));
    }
}
