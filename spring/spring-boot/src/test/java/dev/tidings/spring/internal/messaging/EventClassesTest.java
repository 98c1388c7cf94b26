package dev.tidings.spring.internal.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventClass;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.RawData;
import dev.tidings.Subscription;
import dev.tidings.json.EventMapper;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.support.converter.DefaultClassMapper;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.amqp.support.converter.SimpleMessageConverter;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.PayloadApplicationEvent;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** Event classes, their mapper, and undeclared nulls in Spring. */
class EventClassesTest {

    public static class Cargo {
        public String homePort = "Oslo";
        public Owner owner = new Owner("ada");
    }

    public record Owner(String id) {}

    @EventType("crew.listed")
    record CrewListed(String ship, List<Owner> crew) {}

    record Dock(Publisher publisher) {

        @Subscribe(queue = "dock", routingKeys = "${dock.key}")
        void typed(Message<Cargo> message) {
            publisher.publish(new LogWritten(message.subject() + " " + message.data().homePort));
        }

        @Subscribe(queue = "peer", exchange = "freight", pattern = "#")
        void raw(RawData data) {
            publisher.publish(new LogWritten(data.text()));
        }
    }

    private static final JsonMapper SNAKE = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .build();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private ApplicationContextRunner application() {
        return harbour.application()
                .withBean(Dock.class)
                .withPropertyValues(
                        "dock.key=cargo.eu",
                        "dock.exchange=freight",
                        "tidings.events[0].type=" + Cargo.class.getName(),
                        "tidings.events[0].name=cargo.loaded",
                        "tidings.events[0].exchange=${dock.exchange}",
                        "tidings.events[0].routing-key=cargo.*",
                        "tidings.events[0].subject=owner.id");
    }

    private void assertWritten(ApplicationContextRunner application, String member) {
        harbour.logs().clear();
        application.run(context -> {
            var cargo = new Cargo();
            cargo.homePort = "Kiel";
            context.getBean(Publisher.class)
                    .publish(cargo, PublishOptions.none().routingKey("cargo.eu"));

            await().untilAsserted(() -> assertThat(harbour.entries())
                    .containsExactlyInAnyOrder("ada Kiel", "{\"" + member + "\":\"Kiel\",\"owner\":{\"id\":\"ada\"}}"));
        });
    }

    @Test
    void properties_declare_a_class() {
        assertWritten(application(), "homePort");
    }

    @Test
    void the_mapper_is_the_one_that_has_converted_messages_so_far() {
        var withMapper = application()
                .withBean(JsonMapper.class, () -> SNAKE)
                .withPropertyValues("tidings.member-names=camel-case");
        var withConverter = withMapper.withBean(MessageConverter.class, () -> new JacksonJsonMessageConverter());

        assertWritten(withMapper, "home_port");
        assertWritten(withConverter, "homePort");
        assertWritten(
                withConverter.withBean(
                        EventMapper.class, () -> new EventMapper(SNAKE::writeValueAsBytes, SNAKE::readValue)),
                "home_port");
    }

    @Test
    void a_converter_without_json_fails_the_start() {
        application()
                .withBean(SimpleMessageConverter.class)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("new EventMapper("));
    }

    @ParameterizedTest
    @CsvSource({
        "type=com.acme.Gone, unknown class com.acme.Gone",
        "subject=owner.nmae, has no property nmae",
        "exchange=${unset}, unresolved placeholder",
        "routing-kye=a, routing-kye"
    })
    void a_wrong_entry_fails_the_start(String setting, String why) {
        application()
                .withPropertyValues("tidings.events[0]." + setting)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(why));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    @SuppressWarnings("NullAway") // the nulls that nobody has declared
    void undeclared_nulls_arrive_and_each_place_is_logged_once(CapturedOutput output) {
        var listed = new CrewListed(null, Arrays.asList(new Owner(null), null, new Owner(null)));
        var handled = new CopyOnWriteArrayList<CrewListed>();
        harbour.application()
                .withPropertyValues("tidings.log-nulls=true")
                .withBean(
                        Subscription.class,
                        () -> Subscription.of("crew")
                                .on(CrewListed.class, (message, tx) -> handled.add(message.data())))
                .run(context -> {
                    context.getBean(Publisher.class).publishAll(List.of(listed, listed));

                    await().untilAsserted(() -> assertThat(handled).containsExactly(listed, listed));
                    for (var path : List.of("ship", "crew[*]", "crew[*].id"))
                        assertThat(output).containsOnlyOnce("path=$.data." + path + " ");
                    assertThatThrownBy(
                                    () -> context.getBean(MessageFormat.class).encodeData(listed))
                            .hasMessageContaining("is null");
                });
    }

    @Test
    void the_converter_of_the_listeners_counts_and_two_different_ones_fail_the_start() {
        var listeners = new SimpleRabbitListenerContainerFactory();
        listeners.setMessageConverter(new JacksonJsonMessageConverter(SNAKE));
        var others = new SimpleRabbitListenerContainerFactory();
        others.setMessageConverter(new JacksonJsonMessageConverter());
        var application = application().withBean(SimpleRabbitListenerContainerFactory.class, () -> listeners);

        assertWritten(application, "home_port");
        assertRefused(
                application.withBean("others", SimpleRabbitListenerContainerFactory.class, () -> others),
                "have 2 mappers");
    }

    @Test
    void the_type_id_is_that_of_the_converter() {
        var ids = new DefaultClassMapper();
        ids.setIdClassMapping(Map.of("cargo", Cargo.class));
        var converter = new JacksonJsonMessageConverter();
        converter.setClassMapper(ids);

        application()
                .withBean(MessageConverter.class, () -> converter)
                .run(context -> assertThat(context.getBean(EventClasses.class)
                                .types()
                                .typeOfData(new Cargo())
                                .headers())
                        .containsEntry("__TypeId__", "cargo"));
    }

    record Crate<T>(T content) {}

    record Unpacking() {
        @Subscribe(queue = "crates")
        void on(Crate<Owner> crate) {}
    }

    @Test
    void a_declaration_that_would_change_what_arrives_fails_the_start() {
        var existing = application().withPropertyValues("tidings.broker.existing-queues=dock, all");

        existing.run(context -> assertThat(context).hasNotFailed());
        assertRefused(
                existing.withBean(
                        Subscription.class, () -> Subscription.of("all").on(Cargo.class, (message, tx) -> {})),
                "would get all messages of cargo.*");
        assertRefused(
                application()
                        .withBean(EventClass.class, () -> EventClass.of(Crate.class, "crate.packed"))
                        .withBean(Unpacking.class),
                "fixes the type arguments");
        assertRefused(
                application().withBean(EventClass.class, () -> EventClass.of(PayloadApplicationEvent.class, "a.b")),
                "would contain its source");
    }

    public static class Parcel {}

    public static class Letter extends Parcel {}

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void an_existing_queue_is_not_bound_to_all_keys_of_a_subclass(CapturedOutput log) {
        application()
                .withPropertyValues("tidings.broker.existing-queues=post")
                .withBean("parcel", EventClass.class, () -> EventClass.of(Parcel.class, "parcel.sent"))
                .withBean(
                        "letter",
                        EventClass.class,
                        () -> EventClass.of(Letter.class, "letter.sent").routingKey("letter.*"))
                .withBean(Subscription.class, () -> Subscription.of("post").on(Parcel.class, (message, tx) -> {}))
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log).containsOnlyOnce("queue=post type=letter.sent").contains("would get all messages of letter.*");
    }

    private static void assertRefused(ApplicationContextRunner application, String why) {
        application.run(context -> assertThat(context).getFailure().hasMessageContaining(why));
    }
}
