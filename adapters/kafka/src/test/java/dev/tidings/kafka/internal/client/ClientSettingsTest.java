package dev.tidings.kafka.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.ConfigurationException;
import dev.tidings.testkit.rabbit.FreePort;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.metrics.JmxReporter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The properties that Kafka's real clients get. They need no server for that. */
class ClientSettingsTest {
    private static final String SEEN = "test.seen";

    private final Properties seen = new Properties();
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();

    @ParameterizedTest
    @CsvSource({
        "acks, 1, all",
        "acks, 0, all",
        "enable.idempotence, false, true",
        "retries, 0,",
        "transactional.id, orders,",
        "partitioner.class, org.example.Random,",
        "max.in.flight.requests.per.connection, 6, 5"
    })
    void an_unsafe_property_of_the_producer_is_overridden_with_a_warning(
            String name, String given, @Nullable String used) {
        settings(Map.of(name, given)).newProducer().close(Duration.ZERO);

        assertThat(seen.get(name)).isEqualTo(used);
        assertThat(log.toString(UTF_8)).containsOnlyOnce(name + "=" + given + ", because");
    }

    @ParameterizedTest
    @CsvSource({
        "enable.auto.commit, true, false",
        "isolation.level, read_uncommitted, read_committed",
        "group.instance.id, pod-1,",
        "group.id, all, mails"
    })
    void an_unsafe_property_of_the_consumer_is_overridden_with_a_warning(
            String name, String given, @Nullable String used) {
        Calls.close(settings(Map.of(name, given)).newMember("mails"), Duration.ZERO);

        assertThat(seen.get(name)).isEqualTo(used);
        assertThat(log.toString(UTF_8)).containsOnlyOnce(name + "=" + given + ", because");
    }

    @Test
    void safe_properties_apply_without_a_warning() {
        settings(Map.of(
                        "acks",
                        -1,
                        "enable.idempotence",
                        true,
                        "isolation.level",
                        "READ_COMMITTED",
                        "linger.ms",
                        "30000"))
                .newProducer()
                .close(Duration.ZERO);

        assertThat(seen).containsEntry("linger.ms", "30000");
        assertThat(log.toString(UTF_8)).doesNotContain("Tidings ignores");
    }

    @Test
    void the_reset_chooses_only_the_start_of_a_new_subscription() {
        var settings = settings(Map.of("auto.offset.reset", "earliest"));
        Calls.close(settings.newMember("mails"), Duration.ZERO);

        assertThat(settings.beginsWithOldest()).isTrue();
        assertThat(seen).containsEntry("auto.offset.reset", "none");
    }

    @Test
    void a_fetch_may_wait_as_long_as_the_user_says() {
        Calls.close(settings(Map.of("fetch.max.wait.ms", "20000")).newMember("mails"), Duration.ZERO);

        assertThat(seen).containsEntry("request.timeout.ms", 30_000);
    }

    @ParameterizedTest
    @CsvSource({"auto.offset.reset, by_duration:P1D", "linger.ms, soon"})
    void an_unusable_value_is_refused(String name, String value) {
        assertThatThrownBy(() -> settings(Map.of(name, value)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(name);
    }

    private ClientSettings settings(Map<String, Object> given) {
        var common = new HashMap<>(given);
        common.put("bootstrap.servers", "127.0.0.1:" + FreePort.take());
        common.put("metric.reporters", Witness.class.getName());
        common.put(SEEN, new AtomicReference<>(seen));
        var original = System.err;
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            return new ClientSettings(common, Map.of(), Map.of(), Map.of());
        } finally {
            System.setErr(original);
        }
    }

    /** A client passes all its properties to each reporter. */
    public static final class Witness extends JmxReporter {
        @Override
        public void configure(Map<String, ?> properties) {
            if (properties.get(SEEN) instanceof AtomicReference<?> holder && holder.get() instanceof Properties seen) {
                seen.putAll(properties);
                seen.remove(SEEN);
            }
        }
    }
}
