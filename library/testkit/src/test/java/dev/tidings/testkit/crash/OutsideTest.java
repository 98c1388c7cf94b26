package dev.tidings.testkit.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class OutsideTest {

    private static final int WAITER = 1;
    private static final int HOLDER = 2;

    private final CompletableFuture<Thread> committer = new CompletableFuture<>();
    private final CompletableFuture<Boolean> commit = new CompletableFuture<>();
    private final CompletableFuture<Boolean> lock = new CompletableFuture<>();
    private final List<Integer> returned = new ArrayList<>();
    private final Outside outside = new Outside(this::isBlocked);

    @Test
    void a_call_returns_with_the_commit_that_frees_its_lock_although_it_was_blocked_a_moment_before() {
        call(WAITER, lock::get);
        call(HOLDER, () -> {
            committer.complete(Thread.currentThread());
            return commit.get();
        });

        outside.settle();

        assertThat(returned).containsExactly(WAITER, HOLDER);
    }

    /** The commit ends while the first answer about the waiter is on its way. */
    private boolean isBlocked(int session) {
        if (session != WAITER) return false;
        if (commit.complete(true)) {
            awaitState(committer.join(), Thread.State.TIMED_WAITING); // back in its pool
            return true;
        }
        lock.complete(true);
        return false;
    }

    private void call(int session, Callable<Boolean> work) {
        var call = new FutureTask<>(() -> outside.call(session, work, () -> returned.add(session)));
        awaitState(Thread.startVirtualThread(call), Thread.State.WAITING);
    }

    private static void awaitState(Thread thread, Thread.State state) {
        await().until(() -> thread.getState() == state);
    }
}
