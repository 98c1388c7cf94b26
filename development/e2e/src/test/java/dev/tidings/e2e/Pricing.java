package dev.tidings.e2e;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.testkit.Patience;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** The messages of the tests of requests. */
public final class Pricing {

    public static final String QUEUE = "pricing.quotes.queue";

    /** The timeout of a request that must end for another reason. */
    public static final Duration PATIENT = Patience.OF_CONTRACTS;

    private Pricing() {}

    @CommandType("pricing.ask-quote")
    public record AskQuote(String article) implements Command<Quote> {}

    @ReplyType("pricing.quote")
    public record Quote(@Subject String article, int cents) {}

    /** Makes a call that blocks on a thread of its own. */
    @SuppressWarnings("CatchingUnchecked") // the test looks at it
    static <T> CompletableFuture<T> meanwhile(Callable<T> call) {
        var result = new CompletableFuture<T>();
        Thread.startVirtualThread(() -> {
            try {
                result.complete(call.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    /** Waits for such a call, and throws its own exception. */
    static <T> T resultOf(CompletableFuture<T> call) throws Exception {
        try {
            return call.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception own ? own : e;
        }
    }
}
