package dev.tidings.benchmarks.pieces;

import dev.tidings.Message;
import dev.tidings.Upcaster;
import dev.tidings.benchmarks.contender.Measured;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Converts an event to JSON and back. */
@State(Scope.Benchmark)
public class Codec {

    private final MessageFormat format = CloudEventsJson.format();
    private final MessageFormat upcasting =
            format.upcasting(List.of(Upcaster.to(Sample.message().type(), "1.0.0", data -> data.put("sentAt", 0))));
    private final MessageTypes types = MessageTypes.of(Measured.class);
    private final Message<Measured> message = Sample.message();
    private final IncomingMessage incoming = Sample.incoming();

    @Benchmark
    public MessageFormat.Encoded encode() {
        return format.encode(message);
    }

    @Benchmark
    public Message<?> decode() {
        return format.decode(incoming, types);
    }

    /** Decodes a message of the latest version whose type has an upcaster. */
    @Benchmark
    public Message<?> decodeBesideUpcaster() {
        return upcasting.decode(incoming, types);
    }
}
