package dev.tidings.console.sagas;

import dev.tidings.operations.saga.ResumableSagas;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** The question before several sagas are resumed. */
public record ResumePage(String service, ResumableSagas chosen) {

    /** Sagas of one name that are stuck at the same step for the same reason. */
    public record Cause(String name, String step, String reason) {}

    /** Returns each cause with the number of its sagas, the most frequent first. */
    public List<Map.Entry<Cause, Integer>> causes() {
        var counts = new LinkedHashMap<Cause, Integer>();
        for (var row : SagaRow.of(service, chosen.sagas()))
            counts.merge(new Cause(row.saga().name(), SagaWords.current(row.saga()), row.trouble()), 1, Integer::sum);
        return counts.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .toList();
    }

    public String ids() {
        return chosen.ids().stream().map(UUID::toString).collect(Collectors.joining(","));
    }
}
