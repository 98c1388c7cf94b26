package dev.tidings.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills the whole demo while users register, and restarts it with its data. */
@Tag("release-examples")
class DemoKilledTest {

    private static final int BEFORE_THE_KILL = 150;
    private static final int ANSWERED_BEFORE_THE_KILL = 60;
    private static final int AFTER_THE_KILL = 50;
    private static final int CLIENTS = 8;

    @TempDir
    @SuppressWarnings("NullAway.Init") // JUnit sets it
    private Path directory;

    @Test
    void a_killed_demo_loses_and_repeats_nothing() throws Exception {
        try (var ledger = new Ledger(directory.resolve("ledger.txt"));
                var registrar = new Registrar(ledger);
                var demo = new DemoProcess(directory)) {
            demo.start();
            try (var witness = Witness.of(demo.broker());
                    var crowd = new Crowd(registrar, Map.of("demo", demo.users()), CLIENTS)) {
                killAmongRegistrations(demo, crowd, demo::kill);
                killAmongRegistrations(demo, crowd, demo::killAll);
                await().during(Duration.ofSeconds(2)) // a repeated effect would arrive late
                        .until(() -> isQuiet(demo, witness, crowd.sent()));

                assertThat(new ResultCheck(ledger.registered(), demo.records())
                                .answers(ledger)
                                .events(witness)
                                .violations())
                        .isEmpty();
                assertThat(usersOverHttp(demo)).isEqualTo(ledger.registered().keySet());
                for (var address : ledger.registered().keySet())
                    assertThat(demo.sentTo(address)).as(address).isOne();
                assertThat(demo.depth("email.user.created.queue.dlq")).isZero();
            }
        }
    }

    private interface Kill {
        void kill() throws IOException;
    }

    private static void killAmongRegistrations(DemoProcess demo, Crowd crowd, Kill kill) throws IOException {
        while (!killsInTime(crowd, kill)) demo.start();
        crowd.send(AFTER_THE_KILL);
        demo.start();
        await().until(() -> crowd.settled() == crowd.sent());
    }

    /** Returns false if all users were answered before the kill, which can happen on a slow machine. */
    private static boolean killsInTime(Crowd crowd, Kill kill) throws IOException {
        int settled = crowd.settled();
        crowd.send(BEFORE_THE_KILL);
        await().pollInterval(Duration.ofMillis(1)).until(() -> crowd.settled() - settled >= ANSWERED_BEFORE_THE_KILL);
        kill.kill();
        return crowd.settled() < crowd.sent();
    }

    private static boolean isQuiet(DemoProcess demo, Witness witness, int users) throws Exception {
        var records = demo.records();
        return records.waiting() == 0
                && records.unhandled() == 0
                && records.mails().size() == users
                && witness.users().size() == users
                && demo.depth("email.user.created.queue") == 0;
    }

    private static Set<String> usersOverHttp(DemoProcess demo) throws IOException, InterruptedException {
        var found = new HashSet<String>();
        var page = demo.get("/users?limit=100");
        while (true) {
            for (var user : page.path("users"))
                assertThat(found.add(user.path("email").asString())).isTrue();
            if (!page.path("next").isString()) return found;
            page = demo.get(page.path("next").asString());
        }
    }
}
