package dev.tidings.e2e.repository;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher installs servers for its tests. Stand-ins for {@code id}, {@code sudo} and {@code bash} install nothing. */
@EnabledOnOs(OS.LINUX)
class PackageInstallationTest {

    @TempDir
    Path programs;

    @ParameterizedTest
    @CsvSource({
        "1000, true,  y,  true,  true",
        "1000, true,  n,  true,  false",
        "1000, true,  '', true,  false",
        "1000, false, n,  false, true",
        "0,    true,  n,  false, true"
    })
    void only_a_person_at_a_terminal_is_asked_before_sudo(
            int user, boolean hasTerminal, String answer, boolean asks, boolean installs) throws Exception {
        var installed = programs.resolve("installed");
        program("id", "echo " + user);
        program("apt-get", "exit 1");
        program("sudo", "shift; exec \"$@\"");
        program("bash", "touch " + installed);
        program(
                "launcher",
                "exec /bin/bash -c '. " + Checkout.file("scripts/servers.sh")
                        + "; install_packages pgbouncer' >/dev/null 2>&1");
        var launcher = programs.resolve("launcher").toString();
        var builder =
                new ProcessBuilder(hasTerminal ? List.of("script", "-qc", launcher, "/dev/null") : List.of(launcher));
        builder.environment().put("SHELL", "/bin/sh");
        builder.environment().merge("PATH", programs.toString(), (usual, own) -> own + ":" + usual);
        builder.redirectInput(
                Files.writeString(programs.resolve("answer"), answer + "\n").toFile());

        var process = builder.redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        process.waitFor();

        assertThat(output.contains("Install Debian's pgbouncer with sudo apt-get?"))
                .as(output)
                .isEqualTo(asks);
        assertThat(Files.exists(installed)).as(output).isEqualTo(installs);
    }

    private void program(String name, String line) throws IOException {
        var file = Files.writeString(programs.resolve(name), "#!/bin/sh\n" + line + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
