package dev.tidings.internal.publish;

import static java.util.Objects.requireNonNull;

import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address for the reply to a command of a saga. It travels as extensions of the command, and the participant copies
 * it to the reply.
 *
 * @param queue the saga's queue for replies
 * @param saga the id of the instance
 * @param attempt counts the commands of one step
 * @param undoes whether the command undoes the step
 * @param round how often a person has restarted the compensation
 */
public record ReturnAddress(String queue, String saga, String step, int attempt, boolean undoes, int round) {

    /** The names of such queues. A forged command must not send an answer to any other queue. */
    private static final Pattern REPLIES = Pattern.compile("saga\\.[a-z][a-z0-9-]{0,59}\\.[1-9][0-9]{0,9}\\.replies");

    public static final String QUEUE = "returnaddress";
    public static final String SAGA = "sagaid";
    public static final String STEP = "sagastep";
    public static final String ATTEMPT = "sagaattempt";

    /** {@code true} for a command that undoes, absent for others. */
    public static final String UNDOES = "sagaundoes";

    /** Absent in the first round. */
    public static final String ROUND = "saganewround";

    /** {@code true} on a command whose saga sends the same id again after a restore. A duplicate then gets the answer again. */
    public static final String REPEATS = "sagarepeats";

    /**
     * {@code true} on a compensation that was made without the reply to its step. It asks for that reply first. If the
     * compensation cannot be made without the reply, the step's own command asks in its place.
     */
    public static final String LACKS_REPLY = "sagalacksreply";

    /** {@code true} on a reply whose handler has changed something, so that even a refusal needs its compensation. */
    public static final String WROTE = "sagawrote";

    public ReturnAddress {
        requireNonNull(queue, "queue");
        requireNonNull(saga, "saga");
        requireNonNull(step, "step");
    }

    /**
     * Returns null if no saga waits for a reply.
     *
     * @throws InvalidMessageException if the address is invalid
     */
    public static @Nullable ReturnAddress of(Message<?> message) {
        var extensions = message.extensions();
        if (!extensions.containsKey(QUEUE)) return null;
        return new ReturnAddress(
                requireQueue(extensions.get(QUEUE)),
                required(extensions, SAGA),
                required(extensions, STEP),
                number(extensions, ATTEMPT, null),
                "true".equals(extensions.get(UNDOES)),
                number(extensions, ROUND, "0"));
    }

    /** Returns the options with this address added. */
    public PublishOptions onto(PublishOptions options) {
        var with = options.extension(QUEUE, queue)
                .extension(SAGA, saga)
                .extension(STEP, step)
                .extension(ATTEMPT, Integer.toString(attempt));
        if (undoes) with = with.extension(UNDOES, "true");
        return round == 0 ? with : with.extension(ROUND, Integer.toString(round));
    }

    /** Returns the address for the step's own reply, when a compensation has asked for it. */
    public ReturnAddress ofStep() {
        return new ReturnAddress(queue, saga, step, attempt, false, round);
    }

    /** Returns the address for a reply to the compensation, when the step's command has come in its place. */
    public ReturnAddress ofCompensation() {
        return new ReturnAddress(queue, saga, step, attempt, true, round);
    }

    public static boolean isQueue(String name) {
        return REPLIES.matcher(name).matches();
    }

    private static String requireQueue(@Nullable String queue) {
        if (queue == null || !isQueue(queue))
            throw invalid(QUEUE, "is not a queue for replies to a saga, such as saga.<name>.<version>.replies");
        return queue;
    }

    private static String required(Map<String, String> extensions, String name) {
        var value = extensions.get(name);
        if (!Correlation.isValidId(value)) throw invalid(name, "is missing or invalid");
        return requireNonNull(value);
    }

    private static int number(Map<String, String> extensions, String name, @Nullable String usual) {
        var value = extensions.getOrDefault(name, usual == null ? "" : usual);
        try {
            int number = Integer.parseInt(value);
            if (number >= 0) return number;
        } catch (NumberFormatException e) {
            // refused below
        }
        throw invalid(name, "is not a number");
    }

    private static InvalidMessageException invalid(String name, String what) {
        return new InvalidMessageException(Reason.INVALID_ENVELOPE, "the attribute " + name + " " + what);
    }
}
