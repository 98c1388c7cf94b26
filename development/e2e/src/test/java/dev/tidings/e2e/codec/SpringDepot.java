package dev.tidings.e2e.codec;

import dev.tidings.e2e.kafka.SharedKafka;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Starts the depot with Spring Boot, and with the settings of the guide. */
final class SpringDepot {

    private SpringDepot() {}

    @EnableAutoConfiguration
    @Configuration(proxyBeanMethods = false)
    static class Application {}

    static ConfigurableApplicationContext start(Depot depot, List<Class<?>> beans, String... more) {
        var properties = new ArrayList<>(List.of(
                "spring.application.name=" + depot.name,
                "tidings.owner=urn:test:depot",
                "management.otlp.metrics.export.enabled=false",
                "management.tracing.export.enabled=false",
                "management.logging.export.enabled=false",
                "spring.flyway.enabled=false",
                "spring.datasource.url=" + depot.pool.getJdbcUrl(),
                "spring.datasource.username=" + depot.pool.getUsername(),
                "spring.datasource.password=" + depot.pool.getPassword(),
                "spring.kafka.bootstrap-servers=" + SharedKafka.servers(),
                "spring.kafka.producer.value-serializer=io.apicurio.registry.serde.avro.AvroKafkaSerializer",
                "spring.kafka.consumer.value-deserializer=io.apicurio.registry.serde.avro.AvroKafkaDeserializer",
                "tidings.store.schema=" + depot.name,
                "tidings.scan-packages=" + Parcel.class.getPackageName(),
                "tidings.broker.type=kafka",
                "tidings.events[0].type=" + Parcel.class.getName(),
                "tidings.events[0].name=parcel.sent",
                "tidings.events[0].exchange=" + depot.name,
                "tidings.events[0].subject=van",
                "tidings.events[0].codec=kafka"));
        depot.settings.forEach((key, value) -> properties.add("spring.kafka.properties." + key + "=" + value));
        properties.addAll(List.of(more));
        return new SpringApplicationBuilder(Application.class)
                .sources(beans.toArray(Class<?>[]::new))
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties(properties.toArray(String[]::new))
                .run();
    }
}
