package dev.tidings.benchmarks.report;

import java.util.Arrays;
import java.util.List;

/** Invented results. */
public final class Outcomes {

    /** Tidings and the bare client, with ratios of 0.5, 1.5 and 0.9. */
    public static final ScenarioResult PUBLISH = ScenarioResult.ofRates(
            "publish",
            "an event out until its confirm",
            "amqp-client",
            List.of(series("amqp-client", 1000, 2000, 3000), series("Tidings", 500, 3000, 2700)));

    public static final ScenarioResult CONSUME = ScenarioResult.ofRates(
            "consume",
            "a delivery until its ack",
            "amqp-client",
            List.of(series("amqp-client", 4000), series("Spring AMQP", 2000), series("Tidings", 4000)));

    /** One message in 8 s, with no other values. */
    public static final ScenarioResult STARTUP = ScenarioResult.ofRates(
            "startup",
            "to the first mail",
            "",
            List.of(new Series(
                    "demo",
                    "",
                    List.of(Measurement.ofProgram(1, 8_000_000_000L, Measurement.UNKNOWN, Measurement.UNKNOWN)))));

    private Outcomes() {}

    /** Creates rounds of one second. */
    static Series series(String contender, long... messages) {
        var rounds = Arrays.stream(messages).mapToObj(Outcomes::round).toList();
        return new Series(contender, contender + " at its best", rounds);
    }

    private static Measurement round(long messages) {
        return new Measurement(
                messages,
                1_000_000_000,
                2_000_000,
                9_000_000,
                20_000_000,
                30_000_000,
                messages * 1536,
                messages * 12_000,
                messages * 4_000,
                messages / 10);
    }
}
