package dev.tidings.torture;

import dev.tidings.torture.ledger.Answer;
import dev.tidings.torture.ledger.Ledger;
import dev.tidings.torture.ledger.Transfer;
import dev.tidings.torture.world.Pace;
import dev.tidings.torture.world.Traffic;
import dev.tidings.torture.world.WorkerProcess;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Sends transfers to the producers in turn and records each answer. It never repeats a transfer, so an unknown outcome
 * stays unknown.
 */
final class Driver {

    private static final int MOST_UNDER_WAY = 64;
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(20);
    private static final Duration PRODUCER_WITHIN = Duration.ofSeconds(60);

    private final Ledger ledger;
    private final List<WorkerProcess> producers;
    private final Traffic traffic;
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(2))
            .build();
    private final Pace pace = new Pace(MOST_UNDER_WAY);
    private final AtomicInteger next = new AtomicInteger();

    Driver(Ledger ledger, List<WorkerProcess> producers, Traffic traffic) {
        this.traffic = traffic;
        this.ledger = ledger;
        this.producers = producers;
    }

    /**
     * Sends the load. Returns when each transfer has an answer or has timed out.
     *
     * @param mayEnd asked before each transfer beyond the load's number
     */
    void drive(TorturePlan.Load load, BooleanSupplier mayEnd) throws InterruptedException {
        long began = System.nanoTime();
        pace.run(Integer.MAX_VALUE, load.rate(), load.inWaves(), number -> {
            if (System.nanoTime() - began > load.longest().toNanos()) pace.stop();
            else if (number > load.messages() && mayEnd.getAsBoolean()) pace.stop();
            else send(load.transfer(number));
        });
    }

    /** Stops sending. */
    void stop() {
        pace.stop();
    }

    private void send(Transfer transfer) {
        try {
            var turn = traffic.request();
            try {
                ledger.sending(transfer);
                ask(transfer);
            } finally {
                turn.end();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Tries the next producer if no connection was possible, because then nothing was sent. */
    private void ask(Transfer transfer) throws InterruptedException {
        long deadline = System.nanoTime() + PRODUCER_WITHIN.toNanos();
        while (true) {
            var producer = producers.get(Math.floorMod(next.getAndIncrement(), producers.size()));
            try {
                var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + producer.port() + "/"))
                        .timeout(ANSWER_WITHIN)
                        .POST(HttpRequest.BodyPublishers.ofString(transfer.line()))
                        .build();
                var response = http.send(request, BodyHandlers.ofString());
                ledger.answered(transfer, meaning(response.statusCode()), response.body());
                return;
            } catch (ConnectException | HttpConnectTimeoutException e) {
                if (System.nanoTime() > deadline) {
                    ledger.answered(transfer, Answer.REFUSED, "no producer is there");
                    return;
                }
                TimeUnit.MILLISECONDS.sleep(50); // until a producer is back
            } catch (IOException e) {
                ledger.answered(transfer, Answer.UNKNOWN, e.toString());
                return;
            }
        }
    }

    private static Answer meaning(int code) {
        return switch (code) {
            case 200 -> Answer.ACKNOWLEDGED;
            case 409 -> Answer.REFUSED;
            default -> Answer.UNKNOWN;
        };
    }
}
