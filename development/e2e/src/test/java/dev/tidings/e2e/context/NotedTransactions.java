package dev.tidings.e2e.context;

import static java.util.Objects.requireNonNull;

import dev.tidings.spi.Transactions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Transactions that remember which tenants their handlers have seen. */
final class NotedTransactions implements Transactions {

    private static final ThreadLocal<@Nullable List<String>> OPEN = new ThreadLocal<>();

    private final Transactions transactions;
    private final boolean hasPersistenceContext;
    private final List<List<String>> committed = new CopyOnWriteArrayList<>();

    NotedTransactions(Transactions transactions, boolean hasPersistenceContext) {
        this.transactions = transactions;
        this.hasPersistenceContext = hasPersistenceContext;
    }

    static void noteTenant() {
        requireNonNull(OPEN.get()).add(String.valueOf(Tenants.CURRENT.get()));
    }

    /** Returns the tenants of each committed transaction with a handler. */
    List<List<String>> committed() {
        return committed;
    }

    List<String> tenants() {
        return committed.stream().flatMap(List::stream).toList();
    }

    @Override
    public <R extends @Nullable Object> R call(Work<R> work) throws Exception {
        var tenants = new ArrayList<String>();
        OPEN.set(tenants);
        R result = transactions.call(work);
        if (!tenants.isEmpty()) committed.add(tenants);
        return result;
    }

    @Override
    public boolean havePersistenceContext() {
        return hasPersistenceContext;
    }
}
