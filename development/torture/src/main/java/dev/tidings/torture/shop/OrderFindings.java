package dev.tidings.torture.shop;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.tidings.torture.fault.PastFault;
import dev.tidings.torture.ledger.Violation;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Results of a run with orders.
 *
 * @param took time until the last order was placed, and until all had ended
 * @param stuck sagas whose refund the gateway refused; resumed when it accepted refunds again
 * @param ends number of orders for each final status
 * @param charges number of the gateway's entries for each state
 */
record OrderFindings(
        OrderPlan placing,
        Took took,
        List<String> stuck,
        Map<String, Long> ends,
        Map<String, Long> charges,
        List<PastFault> struck,
        List<Violation> violations) {

    private static final int MOST_LINES = 30;

    record Took(Duration placing, Duration all) {}

    boolean isClean() {
        return violations.isEmpty();
    }

    private Map<String, Long> kinds() {
        return struck.stream().collect(groupingBy(PastFault::kind, TreeMap::new, counting()));
    }

    void print(PrintStream out) {
        out.printf(
                "%n%d orders, placed in %d s, all ended after %d s; %d faults of %d kinds%n",
                placing.orders(), took.placing().toSeconds(), took.all().toSeconds(), struck.size(), kinds().size());
        out.println("orders   " + ends);
        out.println("gateway  " + charges);
        out.println("stuck    " + stuck.size() + ", resumed when the gateway accepted refunds again");
        out.println("faults   " + kinds());
        out.println(violations.isEmpty() ? "All checks passed." : violations.size() + " violations:");
        violations.stream().limit(MOST_LINES).forEach(violation -> out.println("  " + violation));
    }

    void writeJson(Path file) throws IOException {
        var report = new LinkedHashMap<String, Object>();
        report.put("seed", placing.seed());
        report.put("orders", placing.orders());
        report.put("clean", isClean());
        report.put("placedInSeconds", took.placing().toSeconds());
        report.put("endedInSeconds", took.all().toSeconds());
        report.put("ends", ends);
        report.put("gateway", charges);
        report.put("stuck", stuck);
        report.put("faultKinds", kinds());
        report.put("violations", violations.stream().map(Violation::toString).toList());
        var mapper =
                JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
        Files.writeString(file, mapper.writeValueAsString(report));
    }
}
