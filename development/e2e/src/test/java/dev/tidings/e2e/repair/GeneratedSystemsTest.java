package dev.tidings.e2e.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.e2e.repair.Company.Office;
import dev.tidings.e2e.repair.Tenant.Result;
import dev.tidings.e2e.repair.Tenant.Shape;
import dev.tidings.operations.audit.Audit;
import dev.tidings.operations.audit.AuditReport;
import dev.tidings.operations.audit.Fate.Column;
import dev.tidings.operations.audit.Repair;
import dev.tidings.operations.audit.RepairRefusal;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each seed builds a small system, damages it, and compares audit and repair with a ledger. A count is exact or unknown.
 * After a repair, each effect is there once, or a person is told.
 */
class GeneratedSystemsTest {

    @RegisterExtension
    final Company company = new Company();

    private final List<Tenant> tenants = new ArrayList<>();
    private final List<Office> named = new ArrayList<>();
    private String story = "";

    private enum Damage {
        NONE,
        PURGE,
        RESTORE
    }

    @Tag("faults")
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void the_audit_knows_only_what_is_true_and_a_repair_does_no_harm(long seed) throws Exception {
        check(seed);
    }

    static LongStream moreSeeds() {
        return LongStream.range(3, Long.getLong("tidings.systems", 24) + 1);
    }

    @Tag("release-large")
    @ParameterizedTest
    @MethodSource("moreSeeds")
    void this_holds_for_more_systems(long seed) throws Exception {
        check(seed);
    }

    private void check(long seed) throws Exception {
        var random = new SplittableRandom(seed);
        var shape = new Shape(
                List.of(Result.values()).get(random.nextInt(Result.values().length)),
                random.nextInt(4) == 0,
                random.nextBoolean(),
                random.nextInt(4) == 0);
        var damage = List.of(Damage.NONE, Damage.PURGE, Damage.RESTORE, Damage.RESTORE, Damage.RESTORE)
                .get(random.nextInt(5));
        for (int i = random.nextInt(3) == 0 ? 2 : 1; i > 0; i--) tenants.add(new Tenant(company, 1_000 * i, shape));
        var hit = tenants.getFirst();
        for (var each : tenants) named.addAll(each.offices());
        if (hit.cards != null && random.nextBoolean()) named.remove(hit.cards);
        if (tenants.size() > 1 && random.nextInt(3) == 0) named.remove(tenants.getLast().billing);
        int before = random.nextInt(5);
        story = "seed " + seed + ": " + shape + ", " + damage + " after " + before + " orders, " + tenants.size()
                + " tenants, named: " + named;

        inflict(damage, hit, before, 3 + random.nextInt(4));
        hit.isLate = damage == Damage.RESTORE;
        checkCounts(audit());
        repairAll();
        for (var each : hit.offices()) each.startIfStopped();
        company.awaitQuiet();

        checkEffects(shape);
        await().untilAsserted(() -> checkVerdict(shape, audit()));
    }

    private void inflict(Damage damage, Tenant hit, int before, int after) {
        var victims = hit.cards == null ? List.of(hit.billing) : List.of(hit.billing, hit.cards);
        sell(before);
        company.awaitQuiet();
        if (damage == Damage.RESTORE) victims.forEach(Office::backUp);
        if (damage == Damage.PURGE) victims.forEach(Office::stop);
        sell(after);
        if (damage == Damage.PURGE) victims.forEach(Office::purge);
        company.awaitQuiet();
        if (damage == Damage.RESTORE) victims.forEach(Office::restore);
    }

    private void sell(int count) {
        for (var each : tenants) each.sell(count);
    }

    /** All queues are empty, so this skips only the wait for their services to say so. */
    private AuditReport audit() throws Exception {
        for (var each : named) each.execute("update archive_queue set passed = now() + interval '1 minute'");
        return Audit.of(company.services(named), List.of(), null);
    }

    private void checkCounts(AuditReport report) {
        for (var tenant : tenants) {
            checkCount(report, tenant.billing, tenant.routed);
            if (tenant.cards != null) checkCount(report, tenant.cards, tenant.charged);
        }
    }

    private void checkCount(AuditReport report, Office office, List<Integer> owed) {
        long lost = (long) owed.size() - office.effects().size() - office.count("unhandled");
        if (lost > 0)
            assertThat(report.isProven()).as("a proof despite a loss; " + story).isFalse();
        for (var count : report.queues()) {
            if (!count.service().equals(office.toString())) continue;
            assertThat(count.of(Column.MISSING))
                    .as("missing in " + office + "; " + story)
                    .isBetween(lost - count.of(Column.UNKNOWN), lost);
        }
    }

    private void repairAll() throws Exception {
        for (var count : audit().queues()) {
            try {
                Repair.of(company.services(named), count.service(), count.queue(), null)
                        .run("ada", "", stored -> {});
            } catch (RepairRefusal e) {
                assertThat(count.of(Column.MISSING))
                        .as(e.getMessage() + "; " + story)
                        .isZero();
            }
        }
    }

    private void checkEffects(Shape shape) {
        for (var tenant : tenants) {
            for (var office : List.of(tenant.billing, tenant.books))
                assertThat(office.effects().stream().map(Math::abs))
                        .as("effects in " + office + "; " + story)
                        .doesNotHaveDuplicates()
                        .isSubsetOf(tenant.routed);
            if (shape.result() != Result.NOTHING)
                assertThat(tenant.billing.effects())
                        .as("billing and books disagree; " + story)
                        .isSubsetOf(tenant.books.effects());
            if (tenant.cards != null)
                assertThat(tenant.cards.effects())
                        .as(story)
                        .doesNotHaveDuplicates()
                        .isSubsetOf(tenant.charged);
        }
    }

    /** Where all is named and declared, the repair must also be whole. */
    private void checkVerdict(Shape shape, AuditReport report) {
        checkCounts(report);
        assertThat(report.total(Column.MISSING)).as(story).isZero();
        boolean isWhole = tenants.stream().allMatch(each -> each.billing.count("unhandled") == 0);
        boolean isAllSeen =
                !shape.isHandBound() && tenants.stream().allMatch(each -> named.containsAll(each.offices()));
        if (isAllSeen && isWhole)
            assertThat(report.isProven()).as(report.json() + "; " + story).isTrue();
        if (!isWhole)
            assertThat(report.isProven())
                    .as("a proof despite a difference; " + story)
                    .isFalse();
    }
}
