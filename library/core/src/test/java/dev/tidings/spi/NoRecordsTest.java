package dev.tidings.spi;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.eventstore.Snapshots;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The errors for classes that are no records. The Kotlin example in {@code examples} tests Kotlin's classes. */
class NoRecordsTest {

    static class Audited {
        long revision;
    }

    @EventType("user.created")
    static class UserCreated extends Audited {
        static final String NAME = "user.created";

        @Subject
        UUID userId = new UUID(0, 0);

        Map<String, List<Audited>> history = Map.of();
    }

    @Test
    void the_error_for_a_class_shows_its_record() {
        assertThatThrownBy(() -> MessageTypes.of(UserCreated.class))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageEndingWith("UserCreated is not a record; a message type must be one. Write: record"
                        + " UserCreated(long revision, UUID userId, Map<String, List<Audited>> history) {}."
                        + " Or declare it as an event without annotations: EventClass.of(UserCreated.class, name).");
    }

    @Test
    void a_class_without_a_message_type_and_a_state_get_the_same_advice() {
        assertThatThrownBy(() -> MessageTypes.of(Audited.class))
                .hasMessageContaining("Write: record Audited(long revision) {}");
        assertThatThrownBy(() -> new Snapshots<>(Audited.class, 100, 1))
                .hasMessageContaining("Write: record Audited(long revision) {}");
    }

    interface UserEvent {}

    @Test
    void an_open_interface_must_be_sealed_and_a_class_of_the_jdk_gets_no_advice() {
        assertThatThrownBy(() -> MessageTypes.of(UserEvent.class)).hasMessageContaining("sealed interface UserEvent");
        assertThatThrownBy(() -> MessageTypes.of(String.class)).hasMessageEndingWith("must be one.");
    }

    static final class Address {
        @Personal(of = "street")
        final String street = "";
    }

    record Moved(List<Address> addresses) {}

    @Test
    void a_personal_field_outside_a_record_is_refused_because_it_would_stay_readable() {
        assertThatThrownBy(() -> PersonalComponent.isIn(Moved.class))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("Address.street has @Personal", "Write: record Address(String street) {}");
    }
}
