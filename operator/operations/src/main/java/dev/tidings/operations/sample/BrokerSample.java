package dev.tidings.operations.sample;

import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.doctor.BrokerInspection;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.doctor.WatchedQueue;
import dev.tidings.operations.flow.Depth;
import dev.tidings.operations.services.Outage;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The figures and findings of the broker.
 *
 * @param outage null if the broker has answered
 */
record BrokerSample(
        List<WatchedQueue> asked,
        Map<String, Depth> depths,
        List<Finding> findings,
        @Nullable Outage outage) {

    static BrokerSample read(BrokerInspection broker, List<WatchedQueue> queues) {
        try {
            var report = broker.read(queues);
            return new BrokerSample(queues, report.depths(), report.findings(), null);
        } catch (UnreachableException e) {
            return new BrokerSample(queues, Map.of(), List.of(), new Outage(about(broker), e.reason(), e.remedy()));
        }
    }

    static String about(BrokerInspection broker) {
        return "broker " + broker.address();
    }
}
