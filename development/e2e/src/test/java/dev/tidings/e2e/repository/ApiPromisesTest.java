package dev.tidings.e2e.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compiles two versions of a small API, and checks the verdict of the guard. */
class ApiPromisesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            public class A {} | class A {} | is gone
            public class A { public void m() {} } | public class A {} | no longer has public void m()
            public class A { protected void m() {} } | public class A { void m() {} } | no longer has protected void m()
            public class A { public void m() {} } | public class A { protected void m() {} } | no longer has public void m()
            public class A { public static void m() {} } | public class A { public void m() {} } | no longer has public static
            public class A { public void m() {} } | public class A { public final void m() {} } | no longer allows overriding
            public class A { public int f; } | public class A { public long f; } | no longer has public int f
            public class A { public int f; } | public class A { public final int f = 0; } | no longer allows writing f
            public class A {} | public class A { public A(int i) {} } | no longer has public new(
            public class A {} | public final class A {} | no longer allows subtypes
            public class A {} | public abstract class A {} | no longer allows new
            public class A { private A() {} } | public interface A {} | no longer declares public class
            public class A<T> {} | public class A<T extends Number> {} | no longer declares
            public class A implements Cloneable {} | public class A {} | no longer extends java.lang.Cloneable
            public class A extends RuntimeException {} | public class A extends Exception {} | no longer extends
            class B { public void m() {} } public class A extends B {} | public class A {} | no longer has public void m()
            public abstract class A {} | public abstract class A { abstract void m(); } | now requires m()
            public interface A {} | public interface A { void m(); } | now requires m()
            public interface A {} | public interface A extends Runnable {} | now requires run()
            public interface A { default void m() {} } | public interface A { void m(); } | now requires m()
            public interface A { void m(); } | public interface A { void m() throws Exception; } | no longer has
            public interface A { void m() throws Exception; } | public interface A { void m(); } | no longer has
            public interface A { void m(int... i); } | public interface A { void m(int[] i); } | no longer has
            public interface A { Class<Long> m(); } | public interface A { Class<Byte> m(); } | no longer has
            public interface A {} | public sealed interface A { record B() implements A {} } | no longer allows subtypes
            public sealed interface A { enum B implements A {} } | public sealed interface A { enum B implements A {} enum C implements A {} } | exactly the cases (B)
            public enum A { B } | public enum A { B, C } | exactly the cases (B)
            public record A(int a, int b) {} | public record A(int b, int a) {} | exactly the components (a, b)
            public @interface A {} | public @interface A { int e(); } | now requires e()
            public @interface A { int e() default 0; } | public @interface A { int e(); } | now requires e()
            public @interface A {} | @Target(ElementType.TYPE) public @interface A {} | no longer annotates METHOD
            @Retention(RetentionPolicy.RUNTIME) public @interface A {} | public @interface A {} | the retention RUNTIME
            """)
    void a_breaking_change_is_named(String before, String after, String expected, @TempDir Path directory)
            throws IOException {
        assertThat(breaks(before, after, directory)).anyMatch(line -> line.contains(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            public class A {} | public class A implements Cloneable { public int f; public void m() {} } public class B {}
            public class A { void m() {} } class B {} | public class A {}
            public class A { public void m() {} } | class B { public void m() {} } public class A extends B {}
            public class A { private A() {} } | public final class A { private A() {} }
            public final class A {} | public class A {}
            public interface A {} | public interface A { default void m() {} static void s() {} }
            public interface A { void m(); } | public interface A { @Deprecated default void m() {} }
            public interface A { void m(); } | public interface A { void m() throws IllegalStateException; }
            public interface A { void m(); } | public interface B { void m(); } public interface A extends B {}
            public sealed interface A {} record B() implements A {} | public sealed interface A { int m(); } record C(int m) implements A {}
            public @interface A {} | public @interface A { int e() default 0; }
            """)
    void a_compatible_change_passes(String before, String after, @TempDir Path directory) throws IOException {
        assertThat(breaks(before, after, directory)).isEmpty();
    }

    private static List<String> breaks(String before, String after, Path directory) throws IOException {
        var frozen = compile(before, directory.resolve("before")).lines();
        return ApiPromises.parse(frozen).brokenBy(compile(after, directory.resolve("after")));
    }

    private static ApiPromises compile(String types, Path directory) throws IOException {
        var source = Files.writeString(
                Files.createDirectory(directory).resolve("Api.java"),
                "package dev.tidings.sample; import java.lang.annotation.*; public class Api { " + types + " }");
        var classes = directory.toString();
        int code = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", classes, "-d", classes, source.toString());
        assertThat(code).as("javac on %s", types).isZero();
        try (var loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            return ApiPromises.of(ApiTypes.in(directory, loader));
        }
    }
}
