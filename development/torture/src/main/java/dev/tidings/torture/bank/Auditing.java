package dev.tidings.torture.bank;

import static java.util.stream.Collectors.joining;

import dev.tidings.operations.Service;
import dev.tidings.operations.audit.Audit;
import dev.tidings.operations.audit.AuditReport;
import dev.tidings.operations.audit.Fate.Column;
import dev.tidings.operations.services.Answers;
import dev.tidings.torture.ledger.Evidence;
import dev.tidings.torture.ledger.Hop;
import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.world.Databases;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the audit while faults strike, and compares its last result with the effects. */
public final class Auditing implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Auditing.class);

    private static final int PAUSE_SECONDS = 30;
    private static final Duration UNTIL_READ = Duration.ofSeconds(45);

    private static final String UNREAD = "select from {schema}.archive_queue where passed < ?";

    /** When nothing moves any more, the audit needs no margin. */
    private static final String SKIP_MARGIN =
            "update {schema}.archive_queue set passed = passed + interval '1 minute' where passed >= ?";

    private static final String COPIES =
            "select count(*) - count(distinct message_id) from {schema}.archive where type = 'transfer.accepted'";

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
        var report = Audit.of(
                new Answers<>(
                        services.stream()
                                .map(each -> new Answers.Answer<>(each, each))
                                .toList(),
                        List.of()),
                List.of(),
                since);
        audits.incrementAndGet();
        for (var each : report.queues())
            if (each.of(Column.MISSING) + each.lostCount() > 0)
                findings.add("%s: %d missing, %d lost by their publisher, at %s"
                        .formatted(each.queue(), each.of(Column.MISSING), each.lostCount(), report.at()));
        return report;
    }

    /**
     * Audits a run that has settled, and returns all alarms.
     *
     * @param isClean whether the judge has found nothing, so that the counts must agree with the effects
     */
    public List<Violation> end(Evidence evidence, boolean isClean, Progress progress)
            throws SQLException, InterruptedException {
        close();
        var settled = Instant.now();
        for (var service : services) {
            while (!service.query(UNREAD, row -> true, settled).isEmpty()
                    && Instant.now().isBefore(settled.plus(UNTIL_READ)))
                TimeUnit.MILLISECONDS.sleep(500); // poll interval
            service.update(SKIP_MARGIN, settled);
        }
        var report = audit(null);
        progress.say("audit " + audits + ": "
                + Stream.of(Column.values())
                        .map(each -> each.title() + " " + report.total(each))
                        .collect(joining(", ")));
        if (isClean) compare(report, evidence);
        return findings.stream()
                .map(each -> new Violation(Violation.Check.AUDIT, each))
                .toList();
    }

    private void compare(AuditReport report, Evidence evidence) throws SQLException {
        for (var column : List.of(Column.PARKED, Column.UNDER_WAY, Column.UNKNOWN))
            if (report.total(column) > 0)
                findings.add(column.title() + ": " + report.total(column) + " messages after the end");
        long copies = services.getFirst().query(COPIES, row -> row.getLong(1)).getFirst();
        Map.of(Queues.BOOKING, Hop.BOOKED, Queues.AUDIT, Hop.AUDITED, Queues.RECEIPTS, Hop.RECEIPTED)
                .forEach((queue, hop) -> {
                    long effects = evidence.effects().stream()
                            .filter(each -> each.hop() == hop)
                            .count();
                    long handled = report.queues().stream()
                                    .filter(each -> each.queue().equals(queue.queue()))
                                    .mapToLong(each -> each.of(Column.HANDLED))
                                    .sum()
                            - (hop == Hop.RECEIPTED ? 0 : copies);
                    if (handled != effects)
                        findings.add(queue.queue() + ": " + handled + " handled, but " + effects + " effects");
                });
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
