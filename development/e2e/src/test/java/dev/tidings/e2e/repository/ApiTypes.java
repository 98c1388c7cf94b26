package dev.tidings.e2e.repository;

import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** The types that programs may use: the public and protected ones outside {@code internal} packages. */
final class ApiTypes {

    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>tidings-([\\w-]+)<");

    private ApiTypes() {}

    /** Returns the libraries in the BOM. The tool is no library: programs depend on its command line. */
    static List<String> modules() throws IOException {
        return ARTIFACT.matcher(Files.readString(Checkout.module("bom").resolve("pom.xml")))
                .results()
                .map(artifact -> artifact.group(1))
                .filter(module -> !module.matches("bom|cli|.*jackson|operations|console|spring-boot-(dev|starter.*)"))
                .toList();
    }

    /** Returns the types of a module, ordered by name. */
    static List<Class<?>> of(String module) throws IOException {
        var classes = Checkout.module(module).resolve("target/classes");
        try (var files = Files.walk(classes)) {
            return files.map(file -> classes.relativize(file).toString().replace('/', '.'))
                    .filter(name -> name.endsWith(".class"))
                    .<Class<?>>map(name -> load(name.substring(0, name.lastIndexOf('.'))))
                    .filter(ApiTypes::includes)
                    .sorted(Comparator.comparing(Class::getName))
                    .toList();
        }
    }

    private static boolean includes(Class<?> type) {
        return isVisible(type.getModifiers())
                && !type.getName().contains(".internal.")
                && (type.getEnclosingClass() == null || includes(type.getEnclosingClass()));
    }

    static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, ApiTypes.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("Add the module of " + name + " to the dependencies of e2e.", e);
        }
    }
}
