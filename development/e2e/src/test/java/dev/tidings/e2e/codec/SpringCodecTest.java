package dev.tidings.e2e.codec;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Tidings;
import dev.tidings.e2e.change.Transport;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("faults")
class SpringCodecTest {

    @RegisterExtension
    final Depot depot = new Depot(Transport.KAFKA);

    @Test
    void one_property_takes_the_serializer_of_spring_kafka_with_its_settings() {
        depot.start(depot.noting());

        try (var context =
                SpringDepot.start(depot, List.of(), "spring.kafka.properties.value.serializer=ignored.by.Boot")) {
            Depot.publish(context.getBean(Tidings.class), Depot.parcels(0, 10, 3));

            depot.awaitEachOnceInOrder(10, 3);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "spring.kafka.producer.key-serializer=io.apicurio.registry.serde.avro.AvroKafkaSerializer, other partitions",
        "spring.kafka.producer.key-serializer=org.apache.kafka.common.serialization.LongSerializer, kafka-key-type=long",
        "spring.kafka.producer.value-serializer=com.acme.Missing, no Serializer on the class path",
        "spring.kafka.producer.key-serializer=org.apache.kafka.common.serialization.LongSerializer"
                + " tidings.events[0].headers=kafka-key-type=int, kafka-key-type=long",
        "spring.kafka.properties.key.serializer.encoding=UTF-16, in UTF-8",
        "spring.kafka.consumer.value-deserializer=org.springframework.kafka.support.serializer.ErrorHandlingDeserializer"
                + " spring.kafka.properties.spring.deserializer.validator.class=com.acme.Rules, validate in your handler",
        "tidings.events[0].codec=avro, unknown codec avro"
    })
    void a_setting_that_cannot_work_stops_the_start(String properties, String advice) {
        assertThatThrownBy(() -> SpringDepot.start(depot, List.of(), properties.split(" ", -1))
                        .close())
                .hasStackTraceContaining(advice);
    }
}
