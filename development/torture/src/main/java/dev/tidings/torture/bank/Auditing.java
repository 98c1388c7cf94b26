package dev.tidings.torture.bank;

import dev.tidings.operations.Service;
import dev.tidings.operations.audit.Audit;
import dev.tidings.operations.audit.AuditReport;
import dev.tidings.operations.services.Answers;
import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.world.Databases;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the audit while faults strike, and at the end expects each queue to be complete. */
public final class Auditing implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Auditing.class);

    private static final int PAUSE_SECONDS = 30;
    private static final Duration UNTIL_READ = Duration.ofSeconds(90);

    private final List<Service> services;
    private final List<String> findings = new CopyOnWriteArrayList<>();
    private final AtomicInteger audits = new AtomicInteger();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    public Auditing(Databases databases) {
        this.services = List.of(
                new Service(Producer.ROLE, databases.producers().dataSource(), Producer.ROLE),
                new Service(Consumer.ROLE, databases.consumers().dataSource(), Consumer.ROLE));
        var unused =
                timer.scheduleWithFixedDelay(this::auditUnderFaults, PAUSE_SECONDS, PAUSE_SECONDS, TimeUnit.SECONDS);
    }

    private void auditUnderFaults() {
        try {
            audit(Instant.now().minus(Duration.ofMinutes(5)));
        } catch (SQLException e) {
            log.debug("a fault has struck the audit: {}", e.toString());
        }
    }

    private AuditReport audit(@Nullable Instant since) throws SQLException {
        var report = Audit.of(all(), List.of(), since);
        audits.incrementAndGet();
        for (var each : report.queues())
            if (each.missing() + each.changed() > 0)
                findings.add("%s: %d missing, %d lost by their publisher, at %s"
                        .formatted(each.queue(), each.missing(), each.changed(), report.at()));
        return report;
    }

    private Answers<Service> all() {
        return new Answers<>(
                services.stream().map(each -> new Answers.Answer<>(each, each)).toList(), List.of());
    }

    /** Audits a run that has settled, and returns all alarms. */
    public List<Violation> end(Progress progress) throws SQLException, InterruptedException {
        close();
        var settled = Instant.now();
        while (!Audit.hasCaughtUp(all(), List.of(), Duration.between(settled, Instant.now()))) {
            if (Instant.now().isAfter(settled.plus(UNTIL_READ))) {
                findings.add("the cursors have not caught up: " + audit(null).json());
                break;
            }
            TimeUnit.MILLISECONDS.sleep(500); // poll interval
        }
        var verdict = audit(null).verdict();
        progress.say("audit " + audits + ": " + verdict);
        return findings.stream()
                .map(each -> new Violation(Violation.Check.AUDIT, each))
                .toList();
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
