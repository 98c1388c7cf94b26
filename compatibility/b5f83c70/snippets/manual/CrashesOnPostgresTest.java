package manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.crash.CrashMatrix;
import dev.tidings.testkit.crash.CrashSchedule;
import dev.tidings.testkit.crash.TidingsTest;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The guide to crash tests: a handler with its own table. */
@Tag("slow")
class CrashesOnPostgresTest extends Frame {

    static final UUID ADA = UUID.randomUUID();
    static final String PROPERTIES = "@example.org";

    @EventType("user.created")
    record UserCreated(@Subject UUID userId, String email, String name) {}

    @EventType("email.sent")
    record EmailSent(@Subject UUID userId) {}

    record Mailbox(String domain, List<String> messageIds) {
        Mailbox(String domain) {
            this(domain, new CopyOnWriteArrayList<>());
        }
    }

    @RegisterExtension
    static final TidingsTest crashes = TidingsTest.on(
                    dataSource, pool -> PostgresStore.of(pool, "email_service_tidings"))
            .lots(5);

    private final Mailbox mailbox = new Mailbox(PROPERTIES); // survives the crashes; JUnit creates one per schedule

    @CrashMatrix
    void a_new_user_gets_a_mail_despite_any_crash(CrashSchedule schedule) {
        schedule.service(tidings -> tidings.types(EmailSent.class)
                        .subscribe(Subscription.of("email.user.created.queue")
                                .retry(Backoff.exponential(Duration.ofSeconds(1))
                                        .attempts(12))
                                .on(UserCreated.class, (event, tx) -> welcome(mailbox, event, tx))))
                .arrives(new UserCreated(ADA, "ada@example.org", "Ada"))
                .invariant("one record and one email.sent", outcome -> {
                    assertThat(recorded()).isEqualTo(1);
                    assertThat(outcome.published(EmailSent.class)).hasSize(1);
                    assertThat(outcome.deadLetters()).isEmpty();
                })
                .invariant(
                        "every mail that was sent has the same Message-ID",
                        outcome -> assertThat(mailbox.messageIds())
                                .isNotEmpty()
                                .containsOnly(mailbox.messageIds().getFirst()));
    }

    @BeforeAll
    static void createTables() {
        PostgresStore.of(dataSource, "email_service_tidings").migrate();
        sql("create table mail (id text)");
    }

    @BeforeEach
    void emptyTheTable() {
        sql("delete from mail");
    }

    private static void welcome(Mailbox mailbox, Message<UserCreated> event, Transaction tx) throws SQLException {
        mailbox.messageIds().add(event.id() + mailbox.domain());
        try (var insert = tx.connection().prepareStatement("insert into mail values ('sent')")) {
            insert.execute();
        }
        tx.publish(new EmailSent(event.data().userId()));
    }

    private static int recorded() {
        return JdbcClient.create(dataSource)
                .sql("select count(*) from mail")
                .query(Integer.class)
                .single();
    }
}
