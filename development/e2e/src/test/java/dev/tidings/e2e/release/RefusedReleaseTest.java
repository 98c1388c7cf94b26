package dev.tidings.e2e.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code scripts/release} finds a mistake before it builds. */
@Tag("release-tools")
class RefusedReleaseTest {

    private Owner owner;
    private Path output;

    @BeforeEach
    void createKey(@TempDir Path directory) throws Exception {
        owner = new Owner(directory);
        output = directory.resolve("release");
    }

    @AfterEach
    void close() throws Exception {
        if (owner != null) owner.close();
    }

    @Test
    void all_missing_variables_are_named_at_once() throws Exception {
        owner.environment.keySet().removeIf(name -> name.startsWith("RELEASE_"));

        assertThat(refusalOf("1.2.0"))
                .contains("RELEASE_REPOSITORY_URL RELEASE_DEVELOPER_NAME RELEASE_DEVELOPER_EMAIL RELEASE_SIGNING_KEY.");
    }

    @Test
    void a_snapshot_and_a_tag_are_no_versions() throws Exception {
        for (var version : List.of("1.2.0-SNAPSHOT", "v1.2.0"))
            assertThat(refusalOf(version)).contains("cannot release '" + version + "'");
    }

    @Test
    void an_address_with_a_login_does_not_reach_the_poms() throws Exception {
        owner.environment.put("RELEASE_REPOSITORY_URL", "https://user:token@example.org/tidings");

        assertThat(refusalOf("1.2.0")).contains("RELEASE_REPOSITORY_URL must").doesNotContain("token");
    }

    @Test
    void a_wrong_passphrase_is_named() throws Exception {
        owner.environment.put("RELEASE_SIGNING_PASSPHRASE", "not " + owner.passphrase);

        assertThat(refusalOf("1.2.0")).contains("gpg cannot sign", "RELEASE_SIGNING_PASSPHRASE");
    }

    @Test
    void a_key_that_has_lost_its_line_breaks_is_not_printed() throws Exception {
        owner.environment.computeIfPresent("RELEASE_SIGNING_KEY", (name, key) -> key.replace('\n', ' '));

        assertThat(refusalOf("1.2.0")).contains("gpg cannot read RELEASE_SIGNING_KEY");
    }

    @Test
    void an_earlier_release_is_not_overwritten() throws Exception {
        var earlier = Files.writeString(Files.createDirectory(output).resolve("bundle.zip"), "earlier");

        assertThat(refusalOf("1.2.0")).contains("is not an empty directory");
        assertThat(earlier).hasContent("earlier");
    }

    private String refusalOf(String version) throws Exception {
        var printed = owner.release(2, version, output);
        assertThat(printed).doesNotContain("building");
        return printed;
    }
}
