package dev.tidings.e2e.stored;

import static dev.tidings.fixtures.Checkout.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import dev.tidings.postgres.Migrations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A database runs each migration once, and Flyway refuses to start if the script has changed since. */
class LandedMigrationsTest {

    private static final String PINS = "compatibility/migrations.sha256";

    @Test
    void no_landed_migration_is_edited_or_removed() throws Exception {
        var changed = new ArrayList<>(Files.readAllLines(ROOT.resolve(PINS)));
        changed.removeAll(checksums());

        assertThat(changed)
                .as("edited or removed migrations: restore them, even a comment, and add a new one")
                .isEmpty();
    }

    @Test
    void each_migration_is_pinned() throws Exception {
        var pins = Files.readString(ROOT.resolve(PINS));

        assertThat(checksums().stream().filter(line -> !pins.contains(line.substring(line.indexOf(' ')))))
                .as("lines to add to " + PINS)
                .isEmpty();
    }

    @Test
    void flyway_and_the_printed_script_have_the_same_migrations() throws IOException {
        assertThat(migrations("postgres"))
                .filteredOn(file -> file.toString().contains("/migrations/"))
                .hasSize(Migrations.latest());
    }

    /** Returns lines as {@code sha256sum} prints them. */
    private static List<String> checksums() throws Exception {
        var lines = new ArrayList<String>();
        for (var module : List.of("postgres", "shop"))
            for (var file : migrations(module)) {
                var digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
                lines.add(HexFormat.of().formatHex(digest) + "  " + ROOT.relativize(file));
            }
        return lines;
    }

    private static List<Path> migrations(String module) throws IOException {
        try (var files = Files.walk(Checkout.module(module).resolve("src/main/resources"))) {
            return files.filter(file -> file.getFileName().toString().matches("V.*\\.sql"))
                    .toList();
        }
    }
}
