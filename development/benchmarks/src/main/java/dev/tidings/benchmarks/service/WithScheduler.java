package dev.tidings.benchmarks.service;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.serializer.JacksonSerializer;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import dev.tidings.benchmarks.service.SpringStack.Made;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

/** One application that schedules a one-time task of db-scheduler for each deposit, in the deposit's transaction. */
@EnableAutoConfiguration
public final class WithScheduler implements Deposits, AutoCloseable {

    public static final String TASKS = "bench.scheduled_tasks";

    /** The columns of db-scheduler. Of its three further indexes, the poll needs only one. */
    public static final String TABLE = """
        create table %1$s (
            task_name text, task_instance text, task_data bytea, execution_time timestamptz not null,
            picked boolean not null, picked_by text, last_success timestamptz, last_failure timestamptz,
            consecutive_failures int, last_heartbeat timestamptz, version bigint not null, priority smallint,
            primary key (task_name, task_instance))
        %2$s;
        create index on %1$s (execution_time)""".formatted(TASKS, SpringStack.VACUUM);

    /** Its manual names these limits for a high throughput. */
    static final Map<String, String> SETTINGS = Map.of(
            "threads", "16",
            "lower-limit", "1.0",
            "upper-limit", "4.0",
            "polling-interval", "100ms");

    private final Books books;
    private final TransactionTemplate transactions;
    private final OneTimeTask<Made> task;
    private final Scheduler scheduler;

    WithScheduler(Books books, TransactionTemplate transactions, DataSource pool, Environment settings) {
        this.books = books;
        this.transactions = transactions;
        this.task = Tasks.oneTime("deposit", Made.class).execute((instance, context) -> receive(instance.getData()));
        this.scheduler = Scheduler.create(new TransactionAwareDataSourceProxy(pool), task)
                .tableName(TASKS)
                .serializer(new JacksonSerializer())
                .threads(settings.getRequiredProperty("threads", Integer.class))
                .pollingInterval(settings.getRequiredProperty("polling-interval", Duration.class))
                .pollUsingLockAndFetch(
                        settings.getRequiredProperty("lower-limit", Double.class),
                        settings.getRequiredProperty("upper-limit", Double.class))
                .build();
        scheduler.start();
    }

    /** Wakes the scheduler after the commit. Its own immediate execution would poll before the row is visible. */
    @Override
    public void make(UUID account, long dueAt, Variant variant) {
        var deposit = new Made(UUID.randomUUID(), account, dueAt, SpringStack.FILLER);
        transactions.executeWithoutResult(status -> {
            books.send(account);
            // A batch saves the query for an existing task.
            scheduler.scheduleBatch(List.of(task.instance(deposit.id().toString(), deposit)), Instant.now());
        });
        if (variant != Variant.POLLING) scheduler.triggerCheckForDueExecutions();
    }

    private void receive(Made deposit) {
        transactions.executeWithoutResult(status -> books.receive(deposit.account(), deposit.dueAt()));
    }

    @Override
    public void close() {
        scheduler.stop();
    }
}
