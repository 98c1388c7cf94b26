package dev.tidings.benchmarks.service;

import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/** All contenders share one class path. Without a choice, Spring Boot would start every library in each of them. */
public final class AutoConfigurations {

    private static final String BOOT = "org.springframework.boot.";
    private static final String BOOT_AMQP = BOOT + "amqp.";
    private static final String KAFKA = ".kafka.";

    private AutoConfigurations() {}

    /**
     * Returns a property that keeps the auto-configurations whose names begin with one of these prefixes, and those of
     * Spring Boot itself except for AMQP. Those for Kafka stay only if the prefix names their package.
     */
    public static PropertySource<?> only(String... prefixes) {
        var others =
                ImportCandidates.load(AutoConfiguration.class, AutoConfigurations.class.getClassLoader())
                        .getCandidates()
                        .stream()
                        .filter(name -> !name.startsWith(BOOT) || name.startsWith(BOOT_AMQP) || name.contains(KAFKA))
                        .filter(name -> Stream.of(prefixes)
                                .noneMatch(prefix ->
                                        name.startsWith(prefix) && name.contains(KAFKA) == prefix.contains(KAFKA)))
                        .toList();
        return new MapPropertySource(
                "auto-configurations", Map.of("spring.autoconfigure.exclude", String.join(",", others)));
    }
}
