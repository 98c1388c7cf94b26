package dev.tidings.e2e.personal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.Tidings;
import dev.tidings.e2e.Applications;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.testkit.memory.InMemoryStore;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

/** A record whose constructor refuses the value that stands for erased data. */
class RefusedErasureTest {

    private static final String MASTER_KEY = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
    private static final StreamId ADA = StreamId.of("member", "ada");

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();
    private final Logger logger = (Logger) LoggerFactory.getLogger(Personal.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @EventType("member.joined")
    record Strict(@Subject String id, @Personal @Nullable String email) {
        Strict {
            if (email != null && !email.contains("@")) throw new IllegalArgumentException("no address: " + email);
        }
    }

    @EventType("member.joined")
    record Corrected(
            @Subject String id,
            @Personal(erased = "nobody@example.org") String email) {
        Corrected {
            if (!email.contains("@")) throw new IllegalArgumentException("no address: " + email);
        }
    }

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(lines);
    }

    private Tidings application(Class<?> type) {
        return applications.start(
                builder -> builder.store(store).masterKeys(MASTER_KEY).types(type));
    }

    private static void append(Tidings tidings, Record event) {
        tidings.inTransaction(tx -> tidings.events().append(tx, ADA, ExpectedVersion.any(), List.of(event)));
    }

    private void assertOneWarning() {
        assertThat(lines.list)
                .singleElement()
                .extracting(ILoggingEvent::getFormattedMessage)
                .asString()
                .contains("unreadable after an erasure", "Strict", "@Personal(erased = …)")
                .doesNotContain("ada@");
    }

    @Test
    void the_first_stored_value_with_personal_data_warns() {
        var tidings = application(Strict.class);

        append(tidings, new Strict("ada", null));
        append(tidings, new Strict("ada", "ada@example.org"));
        append(tidings, new Strict("ada", "ada@example.com"));

        assertOneWarning();
    }

    @Test
    void the_first_published_value_warns() {
        application(Strict.class).inTransaction(tx -> tx.publish(new Strict("ada", "ada@example.org")));

        assertOneWarning();
    }

    @Test
    void a_record_that_accepts_its_erased_text_causes_no_warning() {
        append(application(Corrected.class), new Corrected("ada", "ada@example.org"));

        assertThat(lines.list).isEmpty();
    }

    @Test
    void the_error_names_the_remedy_which_makes_the_stream_readable_again() {
        var tidings = application(Strict.class);
        append(tidings, new Strict("ada", "ada@example.org"));
        tidings.inTransaction(tx -> tidings.events().erasePerson(tx, "ada"));

        assertThatThrownBy(() -> tidings.events().read(ADA, 0, 1)).hasMessageContaining("@Personal(erased = …)");

        assertThat(application(Corrected.class)
                        .events()
                        .read(ADA, 0, 1)
                        .getFirst()
                        .data())
                .isEqualTo(new Corrected("ada", "nobody@example.org"));
    }
}
