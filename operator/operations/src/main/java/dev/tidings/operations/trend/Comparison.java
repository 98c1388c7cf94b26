package dev.tidings.operations.trend;

import dev.tidings.operations.text.Sentences;
import dev.tidings.operations.trend.Change.Direction;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The answer to "did things get worse?" for several services, in sentences.
 *
 * @param isComplete false if a service gave no answer
 */
public record Comparison(Period period, List<ServiceTrend> services, boolean isComplete) {

    private static final int NAMED = 3;

    public record Queue(String service, Change change) {}

    public Direction direction() {
        var known = services.stream()
                .map(ServiceTrend::direction)
                .min(Comparator.naturalOrder())
                .orElse(Direction.UNKNOWN);
        return isComplete || known == Direction.WORSE ? known : Direction.UNKNOWN;
    }

    /** Returns the queues with failures or long waits, the worst first. */
    public List<Queue> troubled() {
        return services.stream()
                .flatMap(service -> service.queues().stream()
                        .filter(Change::hasTrouble)
                        .map(each -> new Queue(service.service(), each)))
                .sorted(Comparator.comparing(Queue::change, Change.WORST_FIRST))
                .toList();
    }

    public boolean hasTrouble() {
        return services.stream().anyMatch(each -> each.total().hasTrouble());
    }

    public String answer() {
        var last = " in the last " + period.word() + ".";
        return switch (direction()) {
            case WORSE -> "Things got worse" + last;
            case BETTER -> "Things got better" + last;
            case STEADY -> "Things did not get worse" + last;
            case UNKNOWN -> {
                var now = now();
                if (now.failed() + now.parked() > 0) yield "Messages failed" + last;
                if (hasTrouble()) yield "Messages waited for more than a minute" + last;
                boolean allReport = isComplete
                        && now.isKnown()
                        && services.stream().allMatch(each -> each.total().isReported());
                yield (allReport ? "No failure was reported" : "It is unknown whether things got worse") + last;
            }
        };
    }

    /** Returns the reason for the answer, the sums, and the gaps in the counts. */
    public String explanation() {
        return explanation(UnaryOperator.identity());
    }

    /** @param naming returns the name to show for a service */
    public String explanation(UnaryOperator<String> naming) {
        var text = new StringJoiner(" ");
        services.stream()
                .filter(each -> each.direction() == direction())
                .min(Comparator.comparing(ServiceTrend::decisive, Change.WORST_FIRST))
                .map(each -> reason(each, naming))
                .ifPresent(text::add);
        var now = now();
        if (now.isKnown())
            text.add("Instances reported " + Sentences.count(now.handled(), "handled message") + ", "
                    + Sentences.count(now.failed(), "failed attempt") + " and "
                    + Sentences.count(now.parked(), "parked message") + ".");
        named(naming, each -> !each.total().isReported())
                .ifPresent(names -> text.add("No instance of " + names + " reports now."));
        named(naming, each -> each.total().isReported() && each.direction() == Direction.UNKNOWN)
                .ifPresent(names -> text.add(
                        "The counts of " + names + " cover too little time for a comparison, which needs most of the "
                                + period.word() + " before."));
        named(naming, each -> each.total().now().partial() > 0)
                .ifPresent(names ->
                        text.add("Some instances of " + names + " did not report, so the real figures may be higher."));
        if (!isComplete) text.add("Services that did not answer are left out.");
        return text.toString();
    }

    private Counts now() {
        return services.stream().map(each -> each.total().now()).reduce(Counts.UNKNOWN, Counts::plus);
    }

    private @Nullable String reason(ServiceTrend service, UnaryOperator<String> naming) {
        var change = service.decisive();
        boolean isWorse = change.direction() == Direction.WORSE;
        var measure =
                isWorse ? Change.risen(change.now(), change.before()) : Change.risen(change.before(), change.now());
        if (measure == null || change.direction() == Direction.UNKNOWN) return null;
        var figure = switch (measure) {
            case HANDLED -> "handled messages";
            case FAILED -> "failed attempts";
            case PARKED -> "parked messages";
            case OLDEST -> "the oldest age";
        };
        return "In " + (change.queue().isEmpty() ? "" : change.queue() + " of ") + naming.apply(service.service())
                + ", " + figure
                + (isWorse ? " rose" : " fell") + " to " + measure.text(change.now()) + ", from "
                + measure.text(change.before()) + " in the " + period.word() + " before.";
    }

    private Optional<String> named(UnaryOperator<String> naming, Predicate<ServiceTrend> test) {
        var names = services.stream()
                .filter(test)
                .map(ServiceTrend::service)
                .map(naming)
                .toList();
        if (names.size() > NAMED) return Optional.of(names.size() + " services");
        if (names.size() < 2) return names.stream().findFirst();
        return Optional.of(String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast());
    }
}
