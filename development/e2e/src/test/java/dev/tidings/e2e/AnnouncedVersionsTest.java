package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.contracts.RecordContracts;
import dev.tidings.internal.consumer.ContractAnnouncer;
import dev.tidings.internal.store.Announcements;
import dev.tidings.internal.store.Announcements.Announcement;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.Environment;
import dev.tidings.testkit.memory.InMemoryStore;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Instances of one application run different versions side by side, and each version is announced. */
class AnnouncedVersionsTest {

    private static final String SOURCE = "urn:town";

    private final Announcements announcements = InMemoryStore.create().parts().announcements();

    @EventType("bell.rung")
    record BellRung(String tower, int strokes) {}

    @EventType(value = "bell.rung", version = "1.1.0")
    record SilentBellRung(String tower) {}

    /** An announcer whose minutes pass only when the test says so. */
    private final class Instance implements Environment {

        private final AtomicInteger rounds = new AtomicInteger();
        private final ContractAnnouncer announcer;

        Instance(String source, Class<? extends Record> reads) {
            var subscription = Subscription.of("clock.queue").on(reads, (message, tx) -> {});
            announcer = new ContractAnnouncer(
                    announcements,
                    URI.create(source),
                    List.of(subscription),
                    new RecordContracts(),
                    CloudEventsJson.format(),
                    this);
        }

        void passMinute() {
            announcer.run();
            rounds.incrementAndGet();
        }

        @Override
        public boolean tryAcquire(Semaphore permits, int count, Duration atMost) throws InterruptedException {
            return Environment.system().tryAcquire(permits, count, atMost);
        }

        @Override
        public Instant now() {
            return Instant.EPOCH.plus(Duration.ofMinutes(rounds.get()));
        }

        @Override
        public long nanoTime() {
            return Environment.system().nanoTime();
        }

        @Override
        public RandomGenerator random() {
            return Environment.system().random();
        }

        @Override
        public Thread start(String name, Runnable work) {
            return Environment.system().start(name, work);
        }

        @Override
        public boolean await(CountDownLatch latch, Duration atMost) throws InterruptedException {
            return Environment.system().await(latch, atMost);
        }

        @Override
        public long awaitNanos(Condition condition, long nanos) throws InterruptedException {
            return Environment.system().awaitNanos(condition, nanos);
        }
    }

    private Instance start(String source, Class<? extends Record> reads) {
        var instance = new Instance(source, reads);
        instance.passMinute();
        return instance;
    }

    private static void passTenMinutes(Instance... running) {
        for (int minute = 0; minute < 10; minute++) for (var instance : running) instance.passMinute();
    }

    private List<String> versions() {
        return announcements.list().stream().map(Announcement::version).sorted().toList();
    }

    @Test
    void each_running_version_stays_announced() {
        var old = start(SOURCE, BellRung.class);
        var young = start(SOURCE, SilentBellRung.class);
        var twin = start(SOURCE, SilentBellRung.class);

        passTenMinutes(old, young, twin);

        assertThat(versions()).containsExactly("1.0.0", "1.1.0");
    }

    @Test
    void a_running_version_removes_one_that_has_stopped() {
        var old = start(SOURCE, BellRung.class);
        start(SOURCE, SilentBellRung.class);
        assertThat(versions()).containsExactly("1.0.0", "1.1.0");

        passTenMinutes(old);

        assertThat(versions()).containsExactly("1.0.0");
    }

    @Test
    void the_announcement_of_a_stopped_application_stays() {
        start(SOURCE + "-hall", BellRung.class);

        passTenMinutes(start(SOURCE, SilentBellRung.class));

        assertThat(versions()).containsExactly("1.0.0", "1.1.0");
    }

    @Test
    void an_instance_of_release_9e1fd961_and_a_current_one_keep_each_others_announcements() {
        var current = start(SOURCE, SilentBellRung.class);
        announcements.replace(
                SOURCE, List.of(new Announcement(SOURCE, "clock.queue", "bell.rung", "1.0.0", "", Instant.EPOCH)));
        assertThat(versions()).containsExactly("1.0.0", "1.1.0");

        passTenMinutes(current);

        assertThat(versions()).containsExactly("1.0.0", "1.1.0");
    }

    @Test
    void a_lost_announcement_returns() {
        var running = start(SOURCE, BellRung.class);
        announcements.retire("clock.queue");

        running.passMinute();

        assertThat(versions()).containsExactly("1.0.0");
    }
}
