package dev.tidings.kafka.internal.admin;

import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.KafkaOperations.Failure;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.cluster.Cluster;
import dev.tidings.kafka.internal.registry.OwnEntries;
import dev.tidings.kafka.internal.registry.RegistryTable;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Points an operator's registry at the shared topic, or at the tables of services that do not use it. */
record OperatorRegistry(Cluster cluster, Supplier<List<BrokerNotes>> services) {

    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    /** Shows all places as one, only for reading. */
    void openAll() {
        var tables = tables();
        if (tables.isEmpty()) {
            openShared();
            return;
        }
        var all = new TreeMap<String, String>();
        if (findShared() && !cluster.topics().isUnreadable(name())) {
            openShared();
            all.putAll(cluster.registryLog().topic().entries());
        }
        for (var each : tables) each.layOver(all);
        cluster.registryLog().use(RegistryTable.inMemory(all));
    }

    /** Opens the table that keeps such a queue, or else the topic. */
    void openFor(Predicate<String> queue) {
        tables().stream()
                .filter(each -> each.unshared().stream().anyMatch(queue))
                .findFirst()
                .ifPresentOrElse(each -> cluster.registryLog().use(each.table()), this::openShared);
    }

    void openShared() {
        if (!findShared())
            throw new Failure(
                    cluster.topics().isMissing(name()) ? Failure.Kind.PREFIX : Failure.Kind.RIGHTS,
                    "topic " + name() + ": " + cluster.topics().whyAbsent(name()));
        cluster.registryLog().use(cluster.registryLog().topic());
    }

    private boolean findShared() {
        cluster.topics().lookUp(List.of(name()));
        return cluster.topics().known(name()) != null;
    }

    private String name() {
        return cluster.layout().registry().name();
    }

    private List<OwnEntries> tables() {
        var tables = new ArrayList<OwnEntries>();
        for (var notes : services.get()) {
            var own = new OwnEntries(new RegistryTable(notes), cluster.layout());
            try {
                own.table().refresh();
            } catch (RegistryTable.Refused e) { // the role may lack the right
                log.debug("{}", Calls.reasonOf(e));
            }
            if (!own.unshared().isEmpty()) tables.add(own);
        }
        return tables;
    }
}
