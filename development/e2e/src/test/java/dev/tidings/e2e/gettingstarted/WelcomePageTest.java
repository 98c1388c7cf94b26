package dev.tidings.e2e.gettingstarted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A test of a getting-started page. Each page sends one mail, and one message becomes a dead letter. */
public abstract class WelcomePageTest {

    protected EmbeddedBroker broker;
    protected EmbeddedDatabase database;

    @BeforeEach
    protected void start(@TempDir Path directory) {
        broker = EmbeddedBroker.at(directory.resolve("broker")).port(0).start();
        database = EmbeddedDatabase.at(directory.resolve("database"))
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
    }

    @AfterEach
    protected void close() {
        broker.close();
        database.close();
    }

    /** The other message is handled: it neither waits nor is it a dead letter. */
    protected static void awaitOneDeadLetter(Tidings tidings) {
        await().until(() -> tidings.deadLetters().count(UnhandledFilter.ALL) == 1);
        await().until(() -> tidings.retries().list(UnhandledFilter.ALL, 0, 1).isEmpty());
        assertThat(tidings.deadLetters().list(UnhandledFilter.ALL, 0, 2))
                .singleElement()
                .satisfies(letter -> assertThat(letter.failure().detail()).contains("invalid address: no address"));
    }
}
