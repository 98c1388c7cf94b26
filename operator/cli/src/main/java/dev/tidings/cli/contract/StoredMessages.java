package dev.tidings.cli.contract;

import dev.tidings.cli.text.Table;
import dev.tidings.contracts.Contract;
import dev.tidings.contracts.Readability;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.postgres.internal.monitoring.StoredVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;

/** Messages that wait in databases, by version. A subscriber still gets them after its update. */
final class StoredMessages {

    private final List<Stored> all;

    private StoredMessages(List<Stored> all) {
        this.all = all;
    }

    /** @param readable whether a reader of the wanted version can read them without an upcaster */
    private record Stored(String service, StoredVersion waiting, String readable) {

        String version() {
            return waiting.version() == null ? "no version" : waiting.version();
        }

        String place() {
            return waiting.place().name().toLowerCase(Locale.ROOT).replace('_', ' ') + " of " + waiting.name();
        }
    }

    /**
     * Counts the waiting messages.
     *
     * @param versions all accepted contracts of the type
     * @param wanted the version that subscribers would read
     */
    static StoredMessages of(List<Contract> versions, String wanted, List<StoreInspection> stores) {
        var reader = named(versions, wanted);
        var all = new ArrayList<Stored>();
        for (var store : stores)
            for (var waiting : store.storedVersions(versions.getFirst().type()))
                all.add(new Stored(store.schema(), waiting, readable(named(versions, waiting.version()), reader)));
        return new StoredMessages(all);
    }

    private static @Nullable Contract named(List<Contract> versions, @Nullable String version) {
        for (var contract : versions) if (contract.version().equals(version)) return contract;
        return null;
    }

    private static String readable(@Nullable Contract stored, @Nullable Contract reader) {
        if (stored == null || reader == null) return "unknown";
        return Readability.of(stored, reader) instanceof Readability.Fine ? "can read them" : "needs an upcaster";
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    Table table(Table table) {
        for (var each : all)
            table.row(
                    each.version(), each.service(), each.place(), each.waiting().messages(), each.readable());
        return table;
    }

    void addTo(ArrayNode array) {
        for (var each : all)
            array.addObject()
                    .put("version", each.waiting().version())
                    .put("service", each.service())
                    .put("where", each.place())
                    .put("messages", each.waiting().messages())
                    .put("readable", each.readable());
    }
}
