package dev.tidings.shop;

import dev.tidings.fixtures.Surface;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AnnotationTypeFilter;

/** Scripts that start the shop of a release keep working. */
class ReleasedSettingsTest {

    private final Surface surface = new Surface("shop-settings");

    @Test
    void released_flags_and_environment_variables_remain() throws Exception {
        Launcher.commandLine().getSubcommands().forEach((verb, command) -> {
            var spec = command.getCommandSpec();
            for (var option : spec.options()) surface.add(verb, option.names());
            surface.add(verb, "wrong-call-exit=" + spec.exitCodeOnInvalidInput());
        });
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(ConfigurationProperties.class));
        for (var found : scanner.findCandidateComponents(Launcher.class.getPackageName())) {
            var type = Class.forName(found.getBeanClassName());
            addVariables(type.getAnnotation(ConfigurationProperties.class).value(), type);
        }

        surface.assertKeepsReleases();
    }

    private void addVariables(String name, Class<?> type) {
        var variable = name.replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT);
        if (type.isRecord())
            for (var part : type.getRecordComponents()) addVariables(name + "_" + part.getName(), part.getType());
        else if (type.isEnum()) for (var value : type.getEnumConstants()) surface.add(variable, value.toString());
        else surface.add(variable, type.getSimpleName());
    }
}
