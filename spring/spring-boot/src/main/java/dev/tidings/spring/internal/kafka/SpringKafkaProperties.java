package dev.tidings.spring.internal.kafka;

import dev.tidings.spring.internal.properties.BrokerBundles;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

/**
 * Translates {@code spring.kafka.*} to the properties of Kafka's clients. Boot's own class needs Spring Kafka, and mixes
 * its defaults with the user's values.
 *
 * <p>The group id, the serializers, the transaction id and the size of a poll stay with the application's own listeners
 * and templates.
 */
final class SpringKafkaProperties {
    private static final String COMMON = "spring.kafka.";
    private static final List<String> TEXTS = List.of(
            "client-id",
            "security.protocol",
            "ssl.protocol",
            "ssl.key-password",
            "ssl.key-store-certificate-chain",
            "ssl.key-store-key",
            "ssl.key-store-password",
            "ssl.key-store-type",
            "ssl.trust-store-certificates",
            "ssl.trust-store-password",
            "ssl.trust-store-type");

    private final ApplicationContext context;
    private final Binder binder;
    private final Map<String, Object> common;

    SpringKafkaProperties(ApplicationContext context) {
        this.context = context;
        this.binder = Binder.get(context.getEnvironment());
        this.common = new Section(COMMON, login()).complete();
    }

    Map<String, Object> producer() {
        var section = new Section(COMMON + "producer.", common);
        List.of("acks", "compression-type", "retries").forEach(section::text);
        section.bytes("batch-size", "batch.size");
        section.bytes("buffer-memory", "buffer.memory");
        return section.complete();
    }

    Map<String, Object> consumer() {
        var section = new Section(COMMON + "consumer.", common);
        List.of("auto-offset-reset", "enable-auto-commit").forEach(section::text);
        List.of("fetch-max-wait", "heartbeat-interval", "max-poll-interval").forEach(section::millis);
        section.bytes("fetch-min-size", "fetch.min.bytes");
        section.text("isolation-level", level -> level.replace('-', '_'));
        return section.complete();
    }

    Map<String, Object> admin() {
        return new Section(COMMON + "admin.", common).complete();
    }

    /** As in Spring Kafka, a JAAS file of the JVM wins over {@code spring.kafka.jaas}. */
    private Map<String, Object> login() {
        if (!binder.bind(COMMON + "jaas.enabled", Boolean.class).orElseGet(() -> false)
                || System.getProperty("java.security.auth.login.config") != null) return Map.of();
        var entry = new StringJoiner(" ", "", ";")
                .add(textOf(COMMON + "jaas.login-module").orElse("com.sun.security.auth.module.Krb5LoginModule"))
                .add(textOf(COMMON + "jaas.control-flag").orElse("required"));
        mapOf(COMMON + "jaas.options").forEach((name, value) -> entry.add(name + "=" + quoted(value)));
        return Map.of("sasl.jaas.config", entry.toString());
    }

    private static String quoted(String value) {
        return '"'
                + value.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }

    private Optional<String> textOf(String key) {
        return Optional.of(binder.bind(key, String.class).orElseGet(() -> "")).filter(StringUtils::hasText);
    }

    Map<String, String> mapOf(String key) {
        return binder.bind(key, Bindable.mapOf(String.class, String.class)).orElseGet(Map::of);
    }

    /** The properties below one prefix, which replace the inherited ones. */
    private final class Section {
        private final String prefix;
        private final Map<String, Object> values;

        Section(String prefix, Map<String, Object> inherited) {
            this.prefix = prefix;
            this.values = new HashMap<>(inherited);
        }

        /** Adds the keys that all sections have, and returns the result. */
        Map<String, Object> complete() {
            var servers = binder.bind(prefix + "bootstrap-servers", Bindable.listOf(String.class))
                    .orElseGet(List::of);
            if (!servers.isEmpty()) values.put(KafkaSettings.SERVERS, String.join(",", servers));
            TEXTS.forEach(this::text);
            for (var key : List.of("ssl.key-store-location", "ssl.trust-store-location"))
                text(key, location -> fileOf(key, location));
            textOf(prefix + "ssl.bundle").ifPresent(this::bundle);
            values.putAll(mapOf(prefix + "properties"));
            return values;
        }

        void text(String key) {
            text(key, UnaryOperator.identity());
        }

        void text(String key, UnaryOperator<String> conversion) {
            textOf(prefix + key).map(conversion).ifPresent(value -> values.put(nameOf(key), value));
        }

        void millis(String key) {
            binder.bind(prefix + key, Duration.class)
                    .ifBound(value -> values.put(nameOf(key) + ".ms", String.valueOf(value.toMillis())));
        }

        void bytes(String key, String name) {
            binder.bind(prefix + key, DataSize.class)
                    .ifBound(value -> values.put(name, String.valueOf(value.toBytes())));
        }

        private static String nameOf(String key) {
            return key.replace("-store", "store").replace('-', '.');
        }

        private void bundle(String name) {
            values.putAll(KafkaBundle.properties(BrokerBundles.bundle(context, prefix + "ssl.bundle", name)));
        }

        private String fileOf(String key, String location) {
            try {
                return context.getResource(location).getFile().getAbsolutePath();
            } catch (IOException e) {
                throw new InvalidPropertyException(
                        prefix + key,
                        "is no file: " + e.getMessage(),
                        "Begin it with file:. For a store inside a jar, use " + prefix + "ssl.bundle.");
            }
        }
    }
}
