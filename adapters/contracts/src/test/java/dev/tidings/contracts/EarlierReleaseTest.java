package dev.tidings.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Contract files that release 9e1fd961 wrote. They record neither personal data nor annotations. */
class EarlierReleaseTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format();
    private static final Path WRITTEN = Path.of("src", "test", "resources", "9e1fd961");

    @TempDir
    Path directory;

    private ContractFolder contracts;

    record Address(
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String street) {}

    @EventType("member.joined")
    record Joined(
            @Subject String id,
            @Personal String name,
            @Personal @JsonAlias("home") @Nullable Address address,
            @JsonFormat(pattern = "dd.MM.yyyy") @Nullable LocalDate day) {

        public boolean isHomeless() {
            return address == null;
        }
    }

    @EventType("member.left")
    record Left(@Subject String id, String email) {}

    static final class Later {

        record Zipped(String street, String zip) {}

        @EventType("member.joined")
        record Zip(
                @Subject String id,
                @Personal String name,
                @Personal @Nullable Zipped address,

                @JsonFormat(pattern = "dd.MM.yyyy") @Nullable
                LocalDate day) {}

        @EventType(value = "member.left", version = "1.1.0")
        record Marked(@Subject String id, @Personal String email) {}

        @EventType("member.left")
        record SilentlyMarked(@Subject String id, @Personal String email) {}

        @EventType(value = "member.left", version = "1.1.0")
        record WithReason(
                @Subject String id, String email, @Nullable String reason) {}

        private Later() {}
    }

    @BeforeEach
    void copyTheFiles() throws IOException {
        var folder = directory.resolve("contracts");
        try (var files = Files.walk(WRITTEN)) {
            for (var file : files.toList())
                Files.copy(file, folder.resolve(WRITTEN.relativize(file).toString()));
        }
        contracts = ContractFolder.at(folder);
    }

    @Test
    void an_unchanged_record_passes() {
        contracts.verify(FORMAT, Joined.class, Left.class);
        contracts.verifyUse(FORMAT, Joined.class, Left.class);
    }

    @Test
    void an_ordinary_change_needs_no_decision() {
        contracts.accept(FORMAT, Later.WithReason.class);

        contracts.verify(FORMAT, Joined.class, Later.WithReason.class);
    }

    @Test
    void a_new_version_with_personal_data_needs_a_decision() {
        assertThatThrownBy(() -> contracts.accept(FORMAT, Later.Marked.class))
                .hasMessageContainingAll("email is personal", "1.0.0 does not record");
    }

    @Test
    void accepting_completes_a_contract_that_hides_nothing() {
        var joined = contracts.versions("member.joined");

        contracts.accept(FORMAT, Joined.class, Left.class);

        assertThat(contracts.versions("member.joined")).isEqualTo(joined);
        assertThatThrownBy(() -> contracts.verify(FORMAT, Joined.class, Later.SilentlyMarked.class))
                .hasMessageContaining("$.email");
    }

    @Test
    void acknowledging_completes_a_contract_with_personal_data() {
        contracts.acknowledge(FORMAT, Joined.class);

        contracts.verify(FORMAT, Joined.class, Left.class);
        assertThatThrownBy(() -> contracts.verify(FORMAT, Later.Zip.class, Left.class))
                .hasMessageContaining("$.data.address.zip");
    }

    @Test
    void a_subscriber_of_that_release_breaks_when_its_text_becomes_personal() {
        var announced = contracts.versions("member.left").getFirst().sealed();
        var published =
                Contract.of(MessageTypes.of(Later.Marked.class).all().iterator().next(), FORMAT);

        assertThat(Readability.of(published, announced)).isInstanceOf(Readability.Breaks.class);
    }
}
