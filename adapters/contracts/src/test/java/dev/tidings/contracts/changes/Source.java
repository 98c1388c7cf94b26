package dev.tidings.contracts.changes;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.tidings.EventType;
import dev.tidings.contracts.changes.Kind.Constants;
import dev.tidings.contracts.changes.Kind.Field;
import dev.tidings.contracts.changes.Kind.Keyed;
import dev.tidings.contracts.changes.Kind.Many;
import dev.tidings.contracts.changes.Kind.OneOf;
import dev.tidings.contracts.changes.Kind.Scalar;
import dev.tidings.contracts.changes.Kind.Struct;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/** The Java source of one version of a message type, and its compilation in memory. */
final class Source {

    static final String TYPE = "thing.made";

    private static final String IMPORTS = """
        import com.fasterxml.jackson.annotation.*; import dev.tidings.*; import java.math.*; import java.time.*;
        import java.util.*; import org.jspecify.annotations.Nullable;
        import tools.jackson.databind.PropertyNamingStrategies; import tools.jackson.databind.annotation.JsonNaming;
        """;

    private final Map<Kind, String> names = new HashMap<>();
    private final List<String> declarations = new ArrayList<>();

    private Source() {}

    /** Returns an interface that holds the record {@code Made} and its parts. */
    static String of(String name, Struct type, String version) {
        var source = new Source();
        var made = "@EventType(value = \"" + TYPE + "\", version = \"" + version + "\") "
                + source.record("Made", type, "");
        return "interface " + name + " {\n" + String.join("\n", source.declarations) + "\n" + made + "\n}\n";
    }

    private String record(String name, Struct struct, String implemented) {
        var components = struct.fields().stream().map(this::component).collect(joining());
        return struct.annotation() + " record " + name + "(String id" + components + ")" + implemented + " {}";
    }

    private String component(Field field) {
        return ", " + field.annotation() + (field.isPersonal() ? " @Personal(of = \"id\") " : " ")
                + (field.isNullable() ? "@Nullable " : "") + typeOf(field.kind()) + " " + field.name();
    }

    private String typeOf(Kind kind) {
        var known = names.get(kind);
        if (known != null) return known;
        return switch (kind) {
            case Scalar scalar -> scalar.name();
            case Many many ->
                many.container() + "<" + (many.hasNulls() ? "@Nullable " : "") + typeOf(many.element()) + ">";
            case Keyed keyed -> "Map<" + typeOf(keyed.key()) + ", " + typeOf(keyed.value()) + ">";
            case Constants constants -> {
                var name = name(kind);
                declarations.add("enum " + name + " { " + (constants.isOpen() ? "@JsonEnumDefaultValue " : "")
                        + String.join(", ", constants.names()) + " }");
                yield name;
            }
            case Struct struct -> {
                var name = name(kind);
                declarations.add(record(name, struct, ""));
                yield name;
            }
            case OneOf oneOf -> declare(name(kind), oneOf.subtypes());
        };
    }

    private String declare(String name, List<Struct> subtypes) {
        declarations.add(
                "@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = \"kind\") sealed interface " + name + " {}");
        for (int i = 0; i < subtypes.size(); i++)
            declarations.add(
                    "@JsonTypeName(\"" + i + "\") " + record(name + "_" + i, subtypes.get(i), " implements " + name));
        return name;
    }

    private String name(Kind kind) {
        var name = "T" + names.size();
        names.put(kind, name);
        return name;
    }

    /** Compiles many sources at once, because starting the compiler costs the most. */
    static ClassLoader compile(String sources) throws IOException {
        var classes = new HashMap<String, ByteArrayOutputStream>();
        var compiler = ToolProvider.getSystemJavaCompiler();
        var unit = new SimpleJavaFileObject(URI.create("memory:///Cases.java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreErrors) {
                return IMPORTS + sources;
            }
        };
        var errors = new StringWriter();
        var options = List.of("-proc:none", "-parameters", "-classpath", classPath());
        try (var files =
                new InMemory(compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8), classes)) {
            if (!compiler.getTask(errors, files, null, options, null, List.of(unit))
                    .call()) throw new IllegalStateException(errors.toString());
        }
        return new ClassLoader(Source.class.getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                var code = classes.get(name);
                if (code == null) throw new ClassNotFoundException(name);
                return defineClass(name, code.toByteArray(), 0, code.size());
            }
        };
    }

    private static String classPath() {
        return Stream.of(EventType.class, JsonFormat.class, JsonNode.class, JsonParser.class, Nullable.class)
                .map(type -> URI.create(
                        type.getProtectionDomain().getCodeSource().getLocation().toString()))
                .map(location -> Path.of(location).toString())
                .collect(joining(File.pathSeparator));
    }

    private static final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {

        private final Map<String, ByteArrayOutputStream> classes;

        InMemory(JavaFileManager files, Map<String, ByteArrayOutputStream> classes) {
            super(files);
            this.classes = classes;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                JavaFileManager.Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("memory:///" + name), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return classes.computeIfAbsent(name, unused -> new ByteArrayOutputStream());
                }
            };
        }
    }
}
