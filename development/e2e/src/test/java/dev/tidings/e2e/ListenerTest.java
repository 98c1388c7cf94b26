package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.QUEUE;
import static dev.tidings.e2e.Applications.take;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.monitoring.EndedAttempt;
import dev.tidings.spi.monitoring.Sample;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Listeners observe messages but cannot affect them. */
class ListenerTest {

    @RegisterExtension
    final Applications applications = new Applications();

    @Test
    void a_listener_that_throws_disturbs_no_message() {
        var broken = new Broken();
        var received = new LinkedBlockingQueue<Message<UserCreated>>();
        var tidings = applications.start(application -> application
                .listener(broken)
                .subscribe(Subscription.of(QUEUE).on(UserCreated.class, (message, tx) -> received.add(message))));

        for (int i = 0; i < 3; i++) tidings.publisher().publish(new UserCreated("u" + i, "ada@example.org"));

        for (int i = 0; i < 3; i++) assertThat(take(received)).isNotNull();
        await().untilAsserted(
                        () -> assertThat(broken.called).contains("published", "delivered", "attempted", "sampled"));
    }

    /** Throws an error from each method. */
    private static final class Broken implements TidingsListener {

        final Set<String> called = Collections.synchronizedSet(new LinkedHashSet<>());

        private void fail(String method) {
            called.add(method);
            throw new LinkageError("as this test wants it");
        }

        @Override
        public void published(OutgoingMessage message, PublishOutcome outcome, Duration took) {
            fail("published");
        }

        @Override
        public void delivered(IncomingMessage message) {
            fail("delivered");
        }

        @Override
        public void attempted(EndedAttempt attempt) {
            fail("attempted");
        }

        @Override
        public void stored(IncomingMessage message, Failure failure) {
            fail("stored");
        }

        @Override
        public void sampled(Sample sample) {
            fail("sampled");
        }
    }
}
