package dev.tidings.benchmarks.service;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/** The business rows, which all contenders change with the same code in Spring's transaction. Thread-safe. */
public final class Books implements TransactionExecutionListener {

    public static final int ACCOUNTS = 10_000;

    /** The publisher's rows. */
    public static final String SENT = "bench.sent";

    /** The subscriber's rows. */
    public static final String RECEIVED = "bench.received";

    private static final String SEND = "update " + SENT + " set deposits = deposits + 1 where account = ?";
    private static final String RECEIVE = "update " + RECEIVED + " set deposits = deposits + 1 where account = ?";

    /** No list has an account twice, because there are more accounts than events under way. */
    private static final String RECEIVE_ALL =
            "update " + RECEIVED + " set deposits = deposits + 1 where account = any(?)";

    /** Due times in the thread's transaction. A synchronization for each message would end a batch of Tidings. */
    private static final ThreadLocal<List<Long>> UNCOMMITTED = ThreadLocal.withInitial(ArrayList::new);

    private final JdbcTemplate jdbc;
    private final LongConsumer effects;

    /** @param effects gets the due time of each deposit, after the subscriber has committed it */
    Books(JdbcTemplate jdbc, LongConsumer effects) {
        this.jdbc = jdbc;
        this.effects = effects;
    }

    /** Returns the SQL that creates {@link #SENT} or {@link #RECEIVED}, with the rows of {@link #account}. */
    public static String script(String table) {
        return """
            create table %1$s (account uuid primary key, deposits bigint not null) with (fillfactor = 80);
            insert into %1$s select lpad(to_hex(i), 32, '0')::uuid, 0 from generate_series(0, %2$d - 1) i
            """.formatted(table, ACCOUNTS);
    }

    /** Returns the accounts in turn, so that no transaction waits for another and no batches deadlock. */
    public static UUID account(long deposit) {
        return new UUID(0, deposit % ACCOUNTS);
    }

    void send(UUID account) {
        jdbc.update(SEND, account);
    }

    void receive(UUID account, long dueAt) {
        jdbc.update(RECEIVE, account);
        UNCOMMITTED.get().add(dueAt);
    }

    void receiveAll(List<WithTidings.Listed> deposits) {
        jdbc.update(RECEIVE_ALL, (Object)
                deposits.stream().map(WithTidings.Listed::account).toArray(UUID[]::new));
        for (var each : deposits) UNCOMMITTED.get().add(each.dueAt());
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        if (failure == null) UNCOMMITTED.get().forEach(effects::accept);
        UNCOMMITTED.remove();
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        UNCOMMITTED.remove();
    }
}
