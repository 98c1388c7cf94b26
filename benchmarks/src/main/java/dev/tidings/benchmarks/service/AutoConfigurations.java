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

    private AutoConfigurations() {}

    /**
     * Returns a property that keeps the auto-configurations whose names begin with one of these prefixes, and those of
     * Spring Boot itself except for AMQP.
     */
    public static PropertySource<?> only(String... prefixes) {
        var others =
                ImportCandidates.load(AutoConfiguration.class, AutoConfigurations.class.getClassLoader())
                        .getCandidates()
                        .stream()
                        .filter(name -> !name.startsWith(BOOT) || name.startsWith(BOOT_AMQP))
                        .filter(name -> Stream.of(prefixes).noneMatch(name::startsWith))
                        .toList();
        return new MapPropertySource(
                "auto-configurations", Map.of("spring.autoconfigure.exclude", String.join(",", others)));
    }
}
