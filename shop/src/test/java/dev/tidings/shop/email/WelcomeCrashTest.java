package dev.tidings.shop.email;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.crash.CrashMatrix;
import dev.tidings.testkit.crash.CrashSchedule;
import dev.tidings.testkit.crash.TidingsTest;
import jakarta.mail.MessagingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.SmartDataSource;

/** The handler of email-service, tested with a crash at every point; see docs/guide/crash-tests.md. */
@Tag("release-examples")
class WelcomeCrashTest {

    private static final UUID ADA = UUID.fromString("00000000-0000-4000-8000-000000000001");
    private static final EmailProperties PROPERTIES = new EmailProperties(
            "shop@tidings.example",
            "warehouse@tidings.example",
            "tidings.example",
            new EmailProperties.Smtp("127.0.0.1", 25, EmailProperties.Tls.NONE, null, null));
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC);

    private static final HikariDataSource dataSource = new HikariDataSource();
    private static EmbeddedDatabase server;

    // snippet: crash-email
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
    // end

    @Test
    void the_matrix_finds_the_crash_that_repeats_a_mail() {
        assertThatThrownBy(() -> crashes.check(WelcomeCrashTest::expectsOneMail))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("'one mail' does not hold in schedule #")
                .hasMessageContaining("dies ");
    }

    @Test
    void the_matrix_names_a_handler_that_bypasses_its_transaction() {
        assertThatThrownBy(() -> crashes.check(WelcomeCrashTest::recordsOnItsOwnConnection))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("email.user.created.queue", "bypasses its transaction", "SentEmails.record(")
                .hasMessageNotContaining("guarantee");
        assertThat(dataSource.getHikariPoolMXBean().getActiveConnections()).isZero();
        assertThat(recorded()).isZero();
    }

    private static void recordsOnItsOwnConnection(CrashSchedule schedule) {
        var sentEmails = new SentEmails(JdbcClient.create(dataSource));
        var sent = new SentEmail("ada@example.org", "welcome", CLOCK.instant(), "<1@tidings.example>", "1");
        schedule.service(tidings -> tidings.subscribe(Subscription.of("email.user.created.queue")
                        .on(UserCreated.class, (event, tx) -> sentEmails.record(event, ADA, sent))))
                .arrives(new UserCreated(ADA, "ada@example.org", "Ada"));
    }

    private static void expectsOneMail(CrashSchedule schedule) {
        var mailbox = new Mailbox(PROPERTIES);
        schedule.service(tidings -> tidings.types(EmailSent.class)
                        .subscribe(Subscription.of("email.user.created.queue")
                                .retry(Backoff.exponential(Duration.ofSeconds(1))
                                        .attempts(12))
                                .on(UserCreated.class, (event, tx) -> welcome(mailbox, event, tx))))
                .arrives(new UserCreated(ADA, "ada@example.org", "Ada"))
                .invariant(
                        "one mail", outcome -> assertThat(mailbox.messageIds()).hasSize(1));
    }

    private static void welcome(MailServer mailServer, Message<UserCreated> event, Transaction tx)
            throws MessagingException {
        var sentEmails = new SentEmails(JdbcClient.create(new InTransaction(tx)));
        new WelcomeNewUsers(new MailSender(PROPERTIES, mailServer, CLOCK), sentEmails).welcome(event, tx);
    }

    /** Runs Spring's JDBC on the connection of a Tidings transaction, which opens it at the first use. */
    private static final class InTransaction extends AbstractDataSource implements SmartDataSource {

        private final Transaction tx;

        InTransaction(Transaction tx) {
            this.tx = tx;
        }

        @Override
        public Connection getConnection() {
            return tx.connection();
        }

        @Override
        public Connection getConnection(String user, String password) {
            return getConnection();
        }

        @Override
        public boolean shouldClose(Connection connection) {
            return false;
        }
    }

    private static int recorded() {
        return JdbcClient.create(dataSource)
                .sql("select count(*) from email_service.sent_email")
                .query(Integer.class)
                .single();
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        dataSource.setJdbcUrl(server.jdbcUrl());
        dataSource.setUsername(server.user());
        dataSource.setPassword(server.password());
        execute(Migrations.script("email_service_tidings"));
        execute("create schema email_service");
        try (var script = WelcomeCrashTest.class.getResourceAsStream("/db/email_service/V1__sent_email.sql")) {
            execute(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @AfterAll
    static void stop() {
        dataSource.close();
        server.close();
    }

    private static void execute(String sql) throws SQLException {
        try (var connection = dataSource.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
