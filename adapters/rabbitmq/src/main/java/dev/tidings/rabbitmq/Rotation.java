package dev.tidings.rabbitmq;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The application's suppliers of secrets that change. Each connection asks them again.
 *
 * @param credentials null for those of the address
 * @param sslContexts null for a context that does not change
 */
record Rotation(
        @Nullable Supplier<RabbitCredentials> credentials,
        @Nullable Supplier<SSLContext> sslContexts) {

    static final Rotation NONE = new Rotation(null, null);

    @Nullable
    RabbitCredentials currentCredentials(Duration timeout) throws IOException {
        return credentials == null ? null : ask(credentials, "the supplier of credentials", timeout);
    }

    @Nullable
    SSLContext currentSslContext(Duration timeout) throws IOException {
        return sslContexts == null ? null : ask(sslContexts, "the supplier of the SSLContext", timeout);
    }

    /** Calls on another thread, so that a supplier that hangs does not end the attempts to connect. */
    private static <T> T ask(Supplier<T> supplier, String name, Duration timeout) throws IOException {
        var answer = new FutureTask<>(supplier::get);
        Thread.ofVirtual().name("tidings-secrets").start(answer);
        try {
            var value = answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            if (value == null) throw new IOException(name + " returned null");
            return value;
        } catch (ExecutionException e) {
            // Neither text nor cause: a parser's error quotes its input, which is the secret.
            var failure = e.getCause() == null ? e : e.getCause();
            throw new IOException(name + " threw " + failure.getClass().getName());
        } catch (TimeoutException e) {
            throw new IOException(
                    name + " did not return within the connection timeout, " + timeout.toMillis() + " ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + name);
        } finally {
            answer.cancel(true);
        }
    }
}
