package dev.tidings.console.failed;

import dev.tidings.console.web.Formats;
import dev.tidings.console.web.Links;
import dev.tidings.deadletter.KeptMessage;
import org.jspecify.annotations.Nullable;

/** The texts that several pages of failed messages share. */
public final class Words {

    private static final long COUNTED = 10_000;

    private Words() {}

    /** Returns the shortest name of a cause: the exception's class without its package, else the reason. */
    public static String cause(String reason, @Nullable String exception) {
        return exception == null ? reason : exception.substring(exception.lastIndexOf('.') + 1);
    }

    public static String count(long count, boolean isExact) {
        return isExact ? Formats.number(count) : Formats.number(Math.min(count, COUNTED)) + "+";
    }

    public static String type(@Nullable String type) {
        return type == null ? "unknown type" : type;
    }

    /** Returns the address of a message's story; null if the message has no readable id. */
    public static @Nullable String story(KeptMessage message) {
        var id = message.id() == null ? message.correlationId() : message.id();
        return id == null ? null : Links.to("message", "id", id);
    }

    /** Says what helps against a reason; empty for a reason of another version. */
    public static String advice(String reason) {
        return switch (reason) {
            case "handler-failed" -> "The handler failed in its last attempt. Fix the cause, then replay the message.";
            case "too-large", "too-deep", "malformed", "invalid-envelope", "invalid-data" ->
                "The service cannot read the message, so a replay alone fails again. Edit it, or discard it.";
            case "unknown-type", "saga-state", "kept-answer" ->
                "Only another version of the service can handle the message. Deploy that version.";
            case "too-old-to-deduplicate" ->
                "The service cannot tell any more whether the message has taken effect. Check that first.";
            case "its-process-died" -> "The process ended during its attempts. A replay may end it again.";
            case "sink-refused" ->
                "The other system has refused the event. Edit it, or replay it once that system takes it.";
            case "undecodable" ->
                "The codec has failed for an hour. If its registry was away, replay the message. If the body is broken, discard it.";
            case "unencodable" ->
                "The handler could not publish for an hour, because a codec has failed. Fix its registry or the event, and replay the message.";
            case "body-gone" -> "The message was lost, and its publisher no longer has its body.";
            case "predecessor-missing" ->
                "The previous event of its subject has not arrived. A replay goes on without that event.";
            case "overtaken" ->
                "It has come late, and a newer event has gone first. Replay it to handle it anyway, or discard it.";
            case "order-unknown" ->
                "It may be older than an event that has gone first. Replay it to handle it after that one, or discard it.";
            case "cancelled" -> "A person cancelled its retries. Replay it, or discard it.";
            default -> "";
        };
    }
}
