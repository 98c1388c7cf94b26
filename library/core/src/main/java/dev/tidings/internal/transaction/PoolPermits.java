package dev.tidings.internal.transaction;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Divides the permits for a pool between queues (ADR 50). A free permit goes to the waiting queue that has the fewest, and
 * the last ones are kept for queues that have none. It waits for nothing. Thread-safe.
 */
final class PoolPermits {

    private final int size;
    private final Set<Account> waiting = new LinkedHashSet<>();
    private int free;
    private int accountsWithout;

    /** The permits of one queue. Its fields are guarded by the enclosing object. */
    static final class Account {
        private final Deque<Semaphore> requests = new ArrayDeque<>();
        private int permits;
        private boolean isQuick;
    }

    PoolPermits(int size) {
        this.size = size;
        this.free = size;
    }

    synchronized Account open() {
        accountsWithout++;
        return new Account();
    }

    /** Returns null if the account has got a permit. Otherwise the result is released when it has. */
    synchronized @Nullable Semaphore ask(Account account) {
        if (account.requests.isEmpty() && mayTake(account)) {
            take(account);
            return null;
        }
        var request = new Semaphore(0);
        account.requests.add(request);
        waiting.add(account);
        return request;
    }

    /** Returns false if the request has got its permit meanwhile. */
    synchronized boolean withdraw(Account account, Semaphore request) {
        boolean wasWaiting = account.requests.remove(request);
        if (account.requests.isEmpty()) waiting.remove(account);
        return wasWaiting;
    }

    synchronized void release(Account account, boolean wasQuick) {
        free++;
        account.isQuick = wasQuick;
        if (--account.permits == 0) accountsWithout++;
        for (var next = next(); next != null; next = next()) grant(next);
    }

    /** Gives the permits that are kept for other queues to the waiting handlers of this one. */
    synchronized void lendTo(Account account) {
        while (free > 0 && !account.requests.isEmpty()) grant(account);
    }

    private void grant(Account account) {
        take(account);
        account.requests.remove().release();
        waiting.remove(account);
        if (!account.requests.isEmpty()) waiting.add(account); // behind its equals
    }

    private @Nullable Account next() {
        Account next = null;
        for (var each : waiting) {
            if (mayTake(each) && (next == null || each.permits < next.permits)) next = each;
            if (free == 0 || (next != null && next.permits == 0)) break;
        }
        return next;
    }

    /** Quick handlers may turn slow at any time, so even they leave one permit. */
    private boolean mayTake(Account account) {
        int kept = Math.min(accountsWithout, Math.min(size / 4, account.isQuick ? 1 : size));
        return free > (account.permits == 0 ? 0 : kept);
    }

    private void take(Account account) {
        free--;
        if (account.permits++ == 0) accountsWithout--;
    }
}
