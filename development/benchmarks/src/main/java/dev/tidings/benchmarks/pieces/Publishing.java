package dev.tidings.benchmarks.pieces;

import dev.tidings.Message;
import dev.tidings.Tidings;
import dev.tidings.benchmarks.contender.Instruments;
import dev.tidings.benchmarks.contender.Measured;
import dev.tidings.json.CloudEventsJson;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** The complete publishing of a message without the transport, with and without metrics and traces. */
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH sets the instruments and calls start()
public class Publishing {

    @Param
    public Instruments instruments = Instruments.NONE;

    private final Measured event = Sample.event();
    private Tidings tidings;

    @Setup
    public void start() {
        instruments.choose();
        tidings = Instruments.on(Tidings.builder()
                        .source(Sample.SOURCE)
                        .broker(new NearBroker())
                        .format(CloudEventsJson.format())
                        .types(Measured.class))
                .build();
        tidings.start();
    }

    @Benchmark
    public Message<Measured> publish() {
        return tidings.publisher().publish(event);
    }

    @TearDown
    public void close() {
        tidings.close();
    }
}
