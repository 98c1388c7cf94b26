package dev.tidings.spring.test;

import dev.tidings.spi.Transactions;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** The transactions of handlers, sagas and projections: which run now, and which exceptions ended them. Thread-safe. */
final class RunningWork {

    private static final int MOST_EXCEPTIONS = 1_000;

    private final Queue<Thread> running = new ConcurrentLinkedQueue<>();
    private final Deque<Throwable> newestFirst = new ConcurrentLinkedDeque<>();

    Transactions of(Transactions transactions) {
        return Ports.intercepted(Transactions.class, transactions, call -> {
            running.add(Thread.currentThread());
            try {
                return call.proceed();
            } catch (Throwable e) {
                newestFirst.addFirst(e);
                if (newestFirst.size() > MOST_EXCEPTIONS) newestFirst.pollLast();
                throw e;
            } finally {
                running.remove(Thread.currentThread());
            }
        });
    }

    /** Returns the threads that are in a transaction, without the caller. */
    List<Thread> others() {
        return running.stream()
                .filter(thread -> !thread.equals(Thread.currentThread()))
                .distinct()
                .toList();
    }

    /**
     * Returns the newest exception that a stored failure describes, because the store keeps only its text.
     *
     * @param text names the class of the exception, and quotes its message without the values of the event
     * @param taken the exceptions of other failures, whose texts may be equal
     */
    @Nullable
    Throwable describedBy(String text, List<Throwable> taken) {
        var ofClass = withCauses().stream()
                .filter(each -> text.contains(each.getClass().getName()))
                .filter(each ->
                        taken.stream().noneMatch(other -> other.toString().equals(each.toString())))
                .toList();
        return ofClass.stream()
                .filter(each -> text.contains(String.valueOf(each.getMessage())))
                .findFirst()
                .orElse(ofClass.isEmpty() ? null : ofClass.getFirst());
    }

    private List<Throwable> withCauses() {
        var all = new ArrayList<Throwable>();
        for (var thrown : newestFirst)
            for (var each = thrown; each != null && !all.contains(each); each = each.getCause()) all.add(each);
        return all;
    }

    @Nullable
    Throwable newestException() {
        return newestFirst.peekFirst();
    }

    void clear() {
        newestFirst.clear();
    }
}
