package dev.tidings.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The exchange that records the owner of a queue, and gets no message. AMQP cannot read an argument, but RabbitMQ compares
 * {@code alternate-exchange} at each declaration, and its refusal quotes the recorded value.
 */
record OwnerRecord(String queue) {

    private static final String PREFIX = "tidings.owner.";

    /** A refusal has at most 255 bytes, and must still name the owner. */
    private static final int LONGEST_QUEUE = 50;

    private static final int LONGEST_OWNER = 200;
    private static final Pattern RECORDED = Pattern.compile("current is [^']*'" + Pattern.quote(PREFIX) + "([^']*)");

    String exchange() {
        return PREFIX + fitting(queue, LONGEST_QUEUE);
    }

    /** @param owner null asks for a refusal with little text besides the recorded owner */
    AMQP.Exchange.DeclareOk declare(Channel channel, @Nullable String owner) throws IOException {
        var arguments = owner == null
                ? Map.<String, Object>of()
                : Map.<String, Object>of("alternate-exchange", PREFIX + fitting(owner, LONGEST_OWNER));
        return channel.exchangeDeclare(exchange(), BuiltinExchangeType.FANOUT, true, false, arguments);
    }

    /** Returns null if the failure of a declaration has another cause. */
    static @Nullable String ownerIn(Throwable failure) {
        var refusal = Refusal.of(failure);
        if (refusal == null || refusal.code() != AMQP.PRECONDITION_FAILED) return null;
        var recorded = RECORDED.matcher(refusal.reason());
        return recorded.find() ? recorded.group(1) : "another application";
    }

    private static String fitting(String name, int longest) {
        var bytes = name.getBytes(UTF_8);
        return bytes.length <= longest ? name : UUID.nameUUIDFromBytes(bytes).toString();
    }
}
