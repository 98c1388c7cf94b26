package dev.tidings.spring.internal.properties;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Subscription;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.spring.internal.messaging.EventClasses;
import dev.tidings.spring.internal.messaging.JsonFormatConfiguration;
import dev.tidings.spring.internal.monitoring.ActuatorConfiguration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;

@ExtendWith(OutputCaptureExtension.class)
class TidingsPropertiesTest {

    private static final String SECRET = "hush/h@sh";

    @Test
    void neither_text_nor_actuator_shows_the_brokers_password() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                .withPropertyValues(
                        "spring.application.name=harbour",
                        "tidings.start-timeout=0s",
                        "tidings.store.listen-url=jdbc:postgresql://127.0.0.1:1/fleet?password=hush&ssl=true",
                        "tidings.broker.uri=amqp://sailor:hush@127.0.0.1:1/fleet")
                .run(context -> {
                    assertThat(context.getBean(TidingsProperties.class).toString())
                            .contains("amqp://******@127.0.0.1:1/fleet", "fleet?password=******&ssl=true")
                            .doesNotContain("hush");
                    var shown = context.getBean(SanitizingFunction.class)
                            .apply(data("TIDINGS_BROKER_URI", "amqps://sailor:" + SECRET + "@127.0.0.1:1/fleet"));
                    assertThat(shown.getValue()).isEqualTo("amqps://******@127.0.0.1:1/fleet");
                });
    }

    @Test
    void a_password_that_equals_a_name_is_hidden_only_in_its_own_place() {
        assertThat(Credentials.hiddenIn("fleet cannot use amqp://fleet:fleet@fleet/fleet"))
                .isEqualTo("fleet cannot use amqp://******@fleet/fleet");
    }

    @Test
    void a_misspelt_key_is_named_without_its_value(CapturedOutput output) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                .withPropertyValues(
                        "tidings.member-name=snake-case",
                        "tidings.broker.url=" + SECRET,
                        "tidings.broker.existingQueues[0]=a",
                        "tidings.database.url=of-the-application")
                .run(context -> assertThat(context).hasFailed());

        assertThat(output.getAll().lines().filter(line -> line.contains("is not a setting")))
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("tidings.member-name is", "Write tidings.member-names"),
                        line -> assertThat(line).contains("tidings.broker.url is", "Write tidings.broker.uri"));
        assertThat(output).doesNotContain(SECRET);
    }

    record Crew(String firstMate) {}

    @Test
    void the_spelling_of_member_names_is_a_property() {
        var runner = new ApplicationContextRunner()
                .withUserConfiguration(Bound.class, JsonFormatConfiguration.class)
                .withBean(EventClasses.class, () -> new EventClasses(List.of(), MessageTypes.of()));

        runner.run(context -> assertThat(context.getBean(MessageFormat.class).encodeData(new Crew("Ada")))
                .contains("firstMate"));
        runner.withPropertyValues("tidings.member-names=snake-case")
                .run(context -> assertThat(context.getBean(MessageFormat.class).encodeData(new Crew("Ada")))
                        .contains("first_mate"));
    }

    @Test
    void neither_text_nor_actuator_shows_a_master_key() {
        new ApplicationContextRunner()
                .withUserConfiguration(Bound.class, ActuatorConfiguration.class)
                .withPropertyValues("tidings.personal-data.master-keys=" + SECRET + ",other")
                .run(context -> {
                    assertThat(context.getBean(TidingsProperties.class))
                            .satisfies(properties -> assertThat(
                                            properties.personalData().masterKeys())
                                    .containsExactly(SECRET, "other"))
                            .asString()
                            .doesNotContain(SECRET);
                    for (var key : List.of("TIDINGS_PERSONALDATA_MASTERKEYS", "tidings.personal-data.master-keys[0]"))
                        assertThat(context.getBean(SanitizingFunction.class)
                                        .apply(data(key, SECRET))
                                        .getValue())
                                .isNotEqualTo(SECRET);
                });
    }

    @Test
    void a_failed_start_shows_no_password(CapturedOutput output) {
        var application = new SpringApplicationBuilder(Empty.class).web(WebApplicationType.NONE);
        try (var context = application.run(
                "--spring.application.name=harbour", "--tidings.broker.uri=amqp://sailor:" + SECRET + "@:1/fleet")) {
            assertThat(context).as("started").isNull();
        } catch (RuntimeException e) {
            assertThat(output)
                    .contains(
                            "APPLICATION FAILED TO START",
                            "tidings.broker.uri cannot be used",
                            "@ is %40",
                            "Action:",
                            "Set it to amqp://")
                    .doesNotContain("hush", "h@sh");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tidings.subscriptions.Sighted_1.queue.concurrency",
                "tidings.subscriptions.\"Sighted_1.queue\".concurrency",
                "tidings.subscriptions[Sighted_1.queue].concurrency",
                "tidings.subscriptions[Sighted_1.queue.concurrency]",
            })
    void a_queue_name_may_be_quoted_or_bracketed(String key) {
        new ApplicationContextRunner()
                .withUserConfiguration(Bound.class)
                .withPropertyValues(key + "=7")
                .run(context -> {
                    var values = context.getBean(TidingsProperties.class).subscriptions();
                    assertThat(new SubscriptionSettings(values).appliedTo(List.of(Subscription.of("Sighted_1.queue"))))
                            .extracting(Subscription::concurrency)
                            .containsExactly(7);
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_property_says_whether_a_queue_is_shared(boolean isShared) {
        var settings = new SubscriptionSettings(Map.of("mails.shared", String.valueOf(isShared)));

        assertThat(settings.appliedTo(List.of(Subscription.of("mails"))))
                .singleElement()
                .returns(
                        isShared,
                        each -> QueueSubscription.from(each).identity().isShared());
    }

    private static SanitizableData data(String key, String value) {
        return new SanitizableData(new MapPropertySource("systemEnvironment", Map.of(key, value)), key, value);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration(excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
    static class Empty {}

    @Configuration(proxyBeanMethods = false)
    @EnableConfigurationProperties(TidingsProperties.class)
    static class Bound {}
}
