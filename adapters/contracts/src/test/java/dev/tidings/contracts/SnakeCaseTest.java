package dev.tidings.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.EventType;
import dev.tidings.Limits;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.json.MemberNames;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnakeCaseTest {

    private static final MessageFormat USUAL = CloudEventsJson.format();
    private static final MessageFormat CAMEL = CloudEventsJson.with(MemberNames.CAMEL_CASE.mapper(), Limits.DEFAULT);
    private static final MessageFormat SNAKE = CloudEventsJson.with(MemberNames.SNAKE_CASE.mapper(), Limits.DEFAULT);

    @EventType("guest.arrived")
    record GuestArrived(
            @Subject String guestId,
            @Personal(of = "guestId") @Nullable String fullName) {}

    @EventType("room.cleaned")
    record RoomCleaned(String room, @Nullable String cleanedBy) {}

    @EventType(value = "room.cleaned", version = "1.1.0")
    record RoomCleanedNext(String room, @Nullable String cleanedBy) {}

    @TempDir
    Path folder;

    @Test
    void contract_samples_and_descriptions_have_the_written_names() throws IOException {
        var contracts = ContractFolder.at(folder);
        contracts.accept(SNAKE, GuestArrived.class);
        contracts.verify(SNAKE, GuestArrived.class);

        try (var files = Files.walk(folder)) {
            assertThat(files.filter(Files::isRegularFile))
                    .hasSizeGreaterThan(1)
                    .allSatisfy(file ->
                            assertThat(file).content().contains("\"guest_id\"").doesNotContain("\"guestId\":"));
        }
        assertThat(AsyncApi.document("hotel", "1", contracts.latest())).contains("\"guest_id\"", "\"full_name\"");
        assertThat(ContractPage.html("hotel", contracts.latest())).contains("guest_id", "full_name");
    }

    @Test
    void reading_both_spellings_is_a_compatible_change() {
        var contracts = ContractFolder.at(folder);
        contracts.accept(USUAL, RoomCleaned.class);

        contracts.accept(CAMEL, RoomCleanedNext.class);

        contracts.verify(CAMEL, RoomCleanedNext.class);
    }

    @Test
    void the_switch_needs_a_decision_even_if_only_an_optional_member_changes() {
        var contracts = ContractFolder.at(folder);
        contracts.accept(USUAL, RoomCleaned.class);

        assertThatThrownBy(() -> contracts.accept(SNAKE, RoomCleanedNext.class))
                .hasMessageContaining("$.cleanedBy: the writer spells its name differently");
        contracts.acknowledge(SNAKE, RoomCleanedNext.class);
        contracts.verify(SNAKE, RoomCleanedNext.class); // reads the old samples, too
    }

    @Test
    void a_subscriber_fails_its_check_unless_it_reads_the_spelling_of_the_publisher() {
        var contracts = ContractFolder.at(folder);
        contracts.accept(SNAKE, RoomCleaned.class);

        assertThatThrownBy(() -> contracts.verifyUse(USUAL, RoomCleaned.class)).hasMessageContaining("member-names");
        contracts.verifyUse(CAMEL, RoomCleaned.class);
    }

    @Test
    void only_a_subscriber_that_reads_both_spellings_is_fine_with_the_switch() {
        for (var type : List.of(GuestArrived.class, RoomCleaned.class)) {
            var published = of(type, SNAKE);

            assertThat(Readability.of(published, of(type, USUAL))).isInstanceOf(Readability.Breaks.class);
            assertThat(Readability.of(published, of(type, CAMEL))).isInstanceOf(Readability.Fine.class);
        }
    }

    @Test
    void the_subject_stays_the_same_and_aliases_leave_nothing_unmodelled() {
        var published = of(GuestArrived.class, SNAKE);

        assertThat(published.subject()).isEqualTo("guest_id");
        assertThat(published.sealed()).doesNotContain("x-unmodelled");
        assertThat(Verdict.of(List.of(of(GuestArrived.class, USUAL)), published).warnings())
                .noneMatch(warning -> warning.contains("subject"));
    }

    private static Contract of(Class<? extends Record> type, MessageFormat format) {
        return Contract.of(MessageTypes.of(type).typeOf(type), format);
    }
}
