package dev.tidings.spring.dev;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * The signs that an application is deployed. Some tools put optional dependencies into an image, where a missing URL
 * must stop the start.
 */
final class Deployment {

    private static final Pattern PRODUCTION = Pattern.compile("(?i)(.*[-_])?prod(uction)?([-_].*)?");

    private Deployment() {}

    /** Returns the first sign as a clause for the log, with its remedy, or null. */
    static @Nullable String signIn(ConfigurableApplicationContext context) {
        var environment = context.getEnvironment();
        var profile = productionProfileOf(environment);
        if (profile != null) return "the profile " + profile + " is active. Set spring.datasource.url";
        var platform = CloudPlatform.getActive(environment);
        if (platform != null && platform != CloudPlatform.NONE)
            return "the application runs on " + platform
                    + ". Set spring.datasource.url. If you develop there, set spring.main.cloud-platform=none";
        return isBesideABuildFile() && !isPackaged(context.getBeanFactory())
                ? null
                : "the application runs from its archive, or outside its project's directory. Set spring.datasource.url";
    }

    private static @Nullable String productionProfileOf(Environment environment) {
        var active = environment.getActiveProfiles();
        return Stream.of(active.length > 0 ? active : environment.getDefaultProfiles())
                .filter(PRODUCTION.asMatchPredicate())
                .findFirst()
                .orElse(null);
    }

    private static boolean isBesideABuildFile() {
        return Stream.of("pom.xml", "build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts")
                .anyMatch(file -> Files.exists(Path.of(file)));
    }

    /** An IDE and the build tools run the application's own classes from a directory. */
    private static boolean isPackaged(ListableBeanFactory beans) {
        var code = String.valueOf(Deployment.class.getResource("Deployment.class"));
        if (code.contains("BOOT-INF/") || code.contains("WEB-INF/")) return true;
        var applications = Stream.of(beans.getBeanDefinitionNames())
                .filter(name -> beans.findAnnotationOnBean(name, EnableAutoConfiguration.class, false) != null)
                .map(name -> beans.getType(name, false))
                .filter(Objects::nonNull)
                .toList();
        return !applications.isEmpty() && applications.stream().allMatch(Deployment::isInAJar);
    }

    private static boolean isInAJar(Class<?> type) {
        var source = ClassUtils.getUserClass(type).getProtectionDomain().getCodeSource();
        var location = source == null ? null : source.getLocation();
        return location != null && !location.toString().matches("file:.*/");
    }
}
