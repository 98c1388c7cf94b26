package dev.tidings.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Upcaster;
import dev.tidings.fixtures.Checkout;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service changes its events, and the check says which changes break subscribers. */
class ContractFolderTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format();

    @TempDir
    Path directory;

    private ContractFolder contracts;

    @EventType("user.created")
    record UserCreated(@Subject UUID userId, String email) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    sealed interface Term permits Sum, Figure {}

    @JsonTypeName("sum")
    record Sum(Term left, Term right) implements Term {}

    @JsonTypeName("figure")
    record Figure(short value) implements Term {}

    @EventType("term.calculated")
    record Calculated(Term term, byte places) {}

    @EventType("mail.sent")
    record Mailed(String to) {

        Mailed {
            if (!to.contains("@")) throw new IllegalArgumentException("no address");
        }
    }

    @EventType("user.updated")
    record UserUpdated(@Subject UUID userId, String email, String name, String street, String city) {}

    /** Later versions of the service's records. */
    static final class Later {

        @EventType("user.created")
        record SameVersion(
                @Subject UUID userId,
                String email,
                @Nullable String locale) {}

        @EventType(value = "user.created", version = "1.1.0")
        record WithLocale(
                @Subject UUID userId,
                String email,
                @Nullable String locale) {}

        @EventType(value = "user.created", version = "1.2.0")
        record WithLanguage(
                @Subject UUID userId,
                String email,
                @Nullable String language) {}

        @EventType(value = "user.created", version = "1.1.0")
        record WithRequiredLocale(@Subject UUID userId, String email, String locale) {}

        @EventType(value = "user.created", version = "1.1.0")
        record WithoutEmail(@Subject UUID userId) {}

        @EventType(value = "user.created", version = "1.1.0", exchange = "people.events")
        record Elsewhere(@Subject UUID userId, String email) {}

        private Later() {}
    }

    @BeforeEach
    void acceptTheFirst() {
        contracts = ContractFolder.at(directory);
        contracts.accept(FORMAT, UserCreated.class);
    }

    /** The test writes the current texts to {@code target/failures.txt}. */
    @Test
    void the_guide_quotes_the_current_failures() throws IOException {
        var changes = List.<Class<?>[]>of(
                new Class<?>[] {Later.WithoutEmail.class},
                new Class<?>[] {Later.Elsewhere.class},
                new Class<?>[] {Later.SameVersion.class},
                new Class<?>[] {UserCreated.class, Calculated.class},
                new Class<?>[] {});
        var failures = new ArrayList<String>();
        for (var records : changes)
            failures.add(String.valueOf(
                    catchThrowable(() -> contracts.verify(FORMAT, records)).getMessage()));
        Files.writeString(Path.of("target", "failures.txt"), String.join("\n\n", failures) + "\n");

        var guide = Files.readString(Checkout.file("docs", "guide", "contracts.md"))
                + Files.readString(Checkout.file("docs", "reference", "contract-check.md"));
        assertThat(failures).allSatisfy(failure -> assertThat(guide).contains(failure));
    }

    @Test
    void an_accepted_contract_holds_until_the_record_changes() {
        assertThatCode(() -> contracts.verify(FORMAT, UserCreated.class)).doesNotThrowAnyException();
        assertThat(directory.resolve("user.created/1.0.0.json")).exists();
        assertThat(directory.resolve("user.created/1.0.0.samples/full.json")).exists();
    }

    @Test
    void a_type_without_a_contract_fails() {
        assertThatThrownBy(() -> ContractFolder.at(directory.resolve("other")).verify(FORMAT, UserCreated.class))
                .isInstanceOf(ContractException.class)
                .hasMessageContainingAll("user.created", "tidings.contracts=accept");
    }

    @Test
    void a_change_needs_the_next_version() {
        assertThatThrownBy(() -> contracts.verify(FORMAT, Later.SameVersion.class))
                .hasMessageContainingAll("has changed since 1.0.0", "Set its version to 1.1.0");

        contracts.accept(FORMAT, Later.WithLocale.class);

        assertThatCode(() -> contracts.verify(FORMAT, Later.WithLocale.class)).doesNotThrowAnyException();
        assertThat(contracts.versions("user.created"))
                .extracting(Contract::version)
                .containsExactly("1.0.0", "1.1.0");
    }

    @Test
    void a_change_that_breaks_subscribers_names_the_place() {
        assertThatThrownBy(() -> contracts.verify(FORMAT, Later.WithoutEmail.class))
                .hasMessageContainingAll("subscribers cannot read new messages", "$.email", "user.created.v2");
    }

    @Test
    void another_exchange_breaks_subscribers() {
        assertThatThrownBy(() -> contracts.verify(FORMAT, Later.Elsewhere.class))
                .hasMessageContainingAll("people.events", "user.events", "user.created.v2");
    }

    @Test
    void old_messages_need_an_upcaster_for_a_required_component() {
        contracts.accept(FORMAT, Later.WithRequiredLocale.class);
        var upcasting =
                FORMAT.upcasting(List.of(Upcaster.to("user.created", "1.1.0", data -> data.put("locale", "en"))));

        assertThatThrownBy(() -> contracts.verify(FORMAT, Later.WithRequiredLocale.class))
                .hasMessageContainingAll("user.created 1.0.0", "$.data.locale", "Add an upcaster");
        assertThatCode(() -> contracts.verify(upcasting, Later.WithRequiredLocale.class))
                .doesNotThrowAnyException();
    }

    @Test
    void a_breaking_change_needs_a_decision() {
        assertThatThrownBy(() -> contracts.accept(FORMAT, Later.WithoutEmail.class))
                .hasMessageContaining("$.email");

        contracts.acknowledge(FORMAT, Later.WithoutEmail.class);

        assertThat(contracts.versions("user.created").getLast().acknowledged()).hasSize(1);
        assertThatCode(() -> contracts.verify(FORMAT, Later.WithoutEmail.class)).doesNotThrowAnyException();
    }

    @Test
    void a_suspected_rename_needs_a_decision() {
        contracts.accept(FORMAT, Later.WithLocale.class);

        assertThatThrownBy(() -> contracts.accept(FORMAT, Later.WithLanguage.class))
                .hasMessageContainingAll("user.created 1.2.0", "locale", "language", "=acknowledge");
    }

    @Test
    void a_type_without_a_record_fails() {
        assertThatThrownBy(() -> contracts.verify(FORMAT)).hasMessageContainingAll("user.created", "no record");
    }

    @Test
    void a_subscriber_at_another_exchange_fails() {
        assertThatThrownBy(() -> contracts.verifyUse(FORMAT, Later.Elsewhere.class))
                .hasMessageContainingAll("user.events", "people.events");
    }

    @Test
    void a_recursive_type_has_samples() {
        contracts.accept(FORMAT, Calculated.class);

        assertThatCode(() -> contracts.verify(FORMAT, UserCreated.class, Calculated.class))
                .doesNotThrowAnyException();
    }

    @Test
    void a_strict_constructor_needs_a_written_sample() throws IOException {
        assertThatThrownBy(() -> contracts.accept(FORMAT, Mailed.class))
                .hasMessageContainingAll("refuses the samples", "sample.json");
        assertThat(contracts.versions("mail.sent")).isEmpty();

        Files.createDirectories(directory.resolve("mail.sent/1.0.0.samples"));
        Files.writeString(directory.resolve("mail.sent/1.0.0.samples/sample.json"), "{\"to\":\"ada@example.org\"}");
        contracts.accept(FORMAT, Mailed.class);

        assertThatCode(() -> contracts.verify(FORMAT, UserCreated.class, Mailed.class))
                .doesNotThrowAnyException();
    }

    @Test
    @Tag("release-large")
    void ten_thousand_contracts_are_checked() throws IOException {
        var first = contracts.versions("user.created").getFirst();
        var changed = Contract.of(
                MessageTypes.of(Later.WithLocale.class).all().iterator().next(), CloudEventsJson.dataMapper(FORMAT));
        for (int type = 0; type < 500; type++) {
            var name = "type.t" + type;
            for (int version = 0; version < 20; version++) {
                var file = directory.resolve(name).resolve("1." + version + ".0.json");
                Files.createDirectories(file.getParent());
                Files.writeString(file, copy(first, name, "1." + version + ".0").sealed());
            }
            var versions = contracts.versions(name);

            assertThat(versions).hasSize(20);
            assertThat(Verdict.of(versions, copy(changed, name, "1.20.0")).change())
                    .isEqualTo(Change.MINOR);
        }
    }

    private static Contract copy(Contract contract, String type, String version) {
        return new Contract(
                type,
                version,
                contract.kind(),
                contract.exchange(),
                contract.routingKey(),
                contract.subject(),
                contract.mustRoute(),
                contract.data(),
                List.of());
    }

    @Test
    void an_accepted_file_cannot_be_changed() throws IOException {
        var file = directory.resolve("user.created/1.0.0.json");
        Files.writeString(file, Files.readString(file).replace("\"email\"", "\"mail\""));

        assertThatThrownBy(() -> contracts.verify(FORMAT, UserCreated.class))
                .hasMessageContainingAll("1.0.0.json", "was changed after it was accepted");
    }

    @Test
    void an_accepted_version_is_not_written_again() {
        assertThatThrownBy(() -> contracts.accept(FORMAT, Later.SameVersion.class))
                .hasMessageContainingAll("user.created 1.0.0", "next version");
    }

    @Test
    void an_unfocused_event_needs_a_decision() {
        assertThatThrownBy(() -> contracts.accept(FORMAT, UserUpdated.class))
                .hasMessageContaining("user.updated is not focused")
                .hasMessageContaining("not what has happened");

        contracts.acknowledge(FORMAT, UserUpdated.class);

        contracts.verify(FORMAT, UserCreated.class, UserUpdated.class);
    }
}
