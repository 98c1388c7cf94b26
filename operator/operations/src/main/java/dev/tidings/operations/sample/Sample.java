package dev.tidings.operations.sample;

import dev.tidings.operations.contract.TypeUse;
import dev.tidings.operations.doctor.Diagnosis;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.doctor.Part;
import dev.tidings.operations.flow.Flow;
import dev.tidings.operations.services.Outage;
import dev.tidings.operations.trend.Comparison;
import java.time.Instant;
import java.util.List;

/**
 * The latest that the databases and the broker have told. Immutable.
 *
 * @param diagnosis the doctor's report. It is incomplete if there is an outage of a server, or one is awaited
 * @param findings the most urgent first, without notes and outages
 * @param outages the databases, the services and the broker that gave no answer
 * @param awaited the servers whose figures are missing or old, and whose answer is under way
 * @param hasPolicies whether the broker's queues may have arguments and policies
 */
public record Sample(
        Diagnosis diagnosis,
        List<Finding> findings,
        List<Outage> outages,
        List<String> awaited,
        Flow flow,
        List<TypeUse> types,
        Comparison lastHour,
        boolean hasPolicies) {

    static final String CHECK_FAILED = "check-failed";

    /** Returns the time of its oldest part. */
    public Instant at() {
        return diagnosis.at();
    }

    public boolean isCurrent() {
        return awaited.isEmpty();
    }

    /** Returns whether the console was given a broker, or has found one. */
    public boolean hasBroker() {
        return !(diagnosis.broker() instanceof Part.NotLookedAt);
    }

    /** Returns false if the figures of a database or of a service are missing. */
    public boolean hasAllServices() {
        int ofBroker = diagnosis.broker() instanceof Part.Unreachable ? 1 : 0;
        return diagnosis.database() instanceof Part.Seen && outages.size() <= ofBroker;
    }

    public List<Finding> findingsOf(String service) {
        return findings.stream().filter(each -> each.service().equals(service)).toList();
    }
}
