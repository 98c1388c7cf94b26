package dev.tidings.torture.bank;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.TidingsException;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.Projections;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.torture.bug.DefectPatch;
import dev.tidings.torture.ledger.Trouble;
import dev.tidings.torture.world.Databases;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Simulates an operator: replays dead letters and retries parked streams after a repair, discards hopeless ones and ignores unexpected ones. */
public final class Person {

    private static final Logger log = LoggerFactory.getLogger(Person.class);
    private static final int PAUSE_MILLIS = 500;
    private static final Pattern OBSTACLE = Pattern.compile(Statements.NOT_MENDED + "(\\w+)");

    private final Accounts accounts;
    private final HikariDataSource pool;
    private final DeadLetters deadLetters;
    private final Projections projections;
    private final CountDownLatch ending = new CountDownLatch(1);
    private final Thread thread;

    /** @param bug planted defect; it changes the operator's store too */
    public Person(Databases databases, DefectPatch bug) {
        this.accounts = new Accounts(databases);
        var config = new HikariConfig();
        config.setDataSource(databases.consumers().dataSource());
        config.setMaximumPoolSize(2);
        config.setConnectionTimeout(3_000);
        config.setInitializationFailTimeout(-1);
        pool = new HikariDataSource(config);
        deadLetters = bug.ofStore()
                .apply(PostgresStore.of(pool, Consumer.ROLE))
                .parts()
                .deadLetters();
        projections = PostgresStore.of(databases.producers().dataSource(), Producer.ROLE)
                .parts()
                .projections();
        thread = Thread.ofVirtual().name("person").start(this::look);
    }

    private void look() {
        try {
            while (!ending.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS))
                try {
                    for (var letter : accounts.deadLetters().entrySet())
                        lookAfter(
                                letter.getKey(),
                                letter.getValue().getFirst(),
                                letter.getValue().getLast());
                    for (var projection : projections.list()) for (var parked : projection.parked()) lookAfter(parked);
                } catch (SQLException | TidingsException e) {
                    log.debug("the database is not there: {}", e.toString());
                }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void lookAfter(long id, String transfer, String trouble) throws SQLException {
        switch (Trouble.valueOf(trouble)) {
            case POISON -> {
                accounts.mend(transfer);
                deadLetters.replay(id);
            }
            case HOPELESS, KILLS -> deadLetters.discard(UnhandledFilter.ALL.ids(Set.of(id)), "nobody can book it");
            case NONE, TOO_MUCH, STUMBLES, REMINDED -> {}
        }
    }

    private void lookAfter(ParkedStream parked) throws SQLException {
        var obstacle = OBSTACLE.matcher(parked.why());
        if (parked.isRetryRequested() || !obstacle.find()) return;
        accounts.mendObstacle(obstacle.group(1));
        projections.retry(Statements.NAME, parked.stream());
    }

    public void end() throws InterruptedException {
        ending.countDown();
        thread.join();
        pool.close();
    }
}
