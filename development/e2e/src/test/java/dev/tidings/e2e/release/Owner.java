package dev.tidings.e2e.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tidings.fixtures.Checkout;
import dev.tidings.testkit.internal.process.Watchdog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** The owner of a repository, with a throwaway key and the variables of a release. */
final class Owner implements AutoCloseable {

    static final String URL = "https://example.org/dry-run/tidings";
    static final String NAME = "Dry run <R&D>";
    static final String EMAIL = "dry-run@example.org";

    final String passphrase = UUID.randomUUID().toString();
    final Map<String, String> environment = new HashMap<>();

    private final Path directory;

    /** Skips the test if gpg is missing, unless {@code CI} is set. */
    Owner(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        var keys = Files.createDirectory(directory.resolve("keys"));
        Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rwx------"));
        environment.put("GNUPGHOME", keys.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        assumeTrue(
                System.getenv("CI") != null
                        || !run(0, "sh", "-c", "command -v gpg || true").isBlank(),
                "gpg is not on the PATH");

        var secret = Files.writeString(directory.resolve("passphrase"), passphrase);
        var key = directory.resolve("key.asc");
        gpg("--passphrase-file=" + secret, "--quick-generate-key", EMAIL, "rsa2048", "sign", "1d");
        gpg("--passphrase-file=" + secret, "--armor", "--output=" + key, "--export-secret-keys");
        environment.put("RELEASE_REPOSITORY_URL", URL);
        environment.put("RELEASE_DEVELOPER_NAME", NAME);
        environment.put("RELEASE_DEVELOPER_EMAIL", EMAIL);
        environment.put("RELEASE_SIGNING_KEY", Files.readString(key));
        environment.put("RELEASE_SIGNING_PASSPHRASE", passphrase);
    }

    /** Releases the last commit without the checks. Returns the output, which has no secret. */
    String release(int exitCode, String version, Path output) throws IOException, InterruptedException {
        var script = Checkout.file("scripts/release").toString();
        var printed = run(exitCode, script, "--skip-checks", version, output.toString());
        assertThat(printed).doesNotContain(passphrase, "PRIVATE KEY");
        return printed;
    }

    String gpg(String... arguments) throws IOException, InterruptedException {
        var command = Stream.concat(Stream.of("gpg", "--batch", "--pinentry-mode=loopback"), Stream.of(arguments));
        return run(0, command.toArray(String[]::new));
    }

    /** Returns the output, after it has checked the exit code. */
    String run(int exitCode, String... command) throws IOException, InterruptedException {
        var log = Files.createTempFile(directory, "command", ".log");
        int actual = start(log, command).waitFor();
        var output = Files.readString(log);
        assertThat(actual)
                .as("exit code of %s after: %s", List.of(command), output)
                .isEqualTo(exitCode);
        return output;
    }

    Process start(Path log, String... command) throws IOException {
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.matches("(RELEASE|TIDINGS)_.*"));
        builder.environment().putAll(environment);
        var process = builder.start();
        Watchdog.over(process);
        return process;
    }

    @Override
    public void close() throws IOException {
        start(directory.resolve("close.log"), "gpgconf", "--kill", "gpg-agent")
                .onExit()
                .join();
    }
}
