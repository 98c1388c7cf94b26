package dev.tidings.internal.handler;

import dev.tidings.AttributeRules;
import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.internal.publish.ReplyAddress;
import dev.tidings.internal.text.LogText;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses to which a subscription replies, beside temporary queues. The sender of a command chooses the address,
 * and the reply leaves with this application's permissions. So a forged command must not reach any other queue.
 */
public record AllowedReplies(Set<String> addresses) {

    public static final AllowedReplies TEMPORARY = new AllowedReplies(Set.of());

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    public AllowedReplies {
        addresses = Set.copyOf(addresses);
        for (var address : addresses) {
            int star = address.indexOf('*');
            if (address.isBlank() || (star >= 0 && (star < address.length() - 1 || address.contains("/"))))
                throw new ConfigurationException("Invalid reply address '" + address + "'. Use the name of a queue, the"
                        + " beginning of such names followed by *, or exchange/routingKey.");
        }
    }

    public AllowedReplies and(AllowedReplies other) {
        var all = new HashSet<>(addresses);
        all.addAll(other.addresses);
        return new AllowedReplies(all);
    }

    /** Returns null if the command gets no reply. It is handled all the same, as if it had no address. */
    @Nullable
    ReplyAddress addressOf(MessageProperties request, Message<?> command) {
        var address = ReplyAddress.of(request, command);
        if (address == null) return null;
        var refusal = refusalOf(address);
        if (refusal == null) return address;
        log.warn("no reply is sent, {} reply-to={}; {}", command, LogText.of(address.replyTo()), refusal);
        return null;
    }

    private @Nullable String refusalOf(ReplyAddress address) {
        if (!isText(address.replyTo()) || !isText(address.correlationId()))
            return "its reply-to or correlation-id is not text";
        if (address.isTemporary() || addresses.stream().anyMatch(allowed -> allows(allowed, address))) return null;
        return "it is no temporary queue. If you know the address, add it with Subscription.allowReplyTo(…)";
    }

    /** A client decodes other bytes to the replacement character, which the sender would not recognize. */
    private static boolean isText(String value) {
        return AttributeRules.isExtensionValue(value) && value.indexOf(0xFFFD) < 0;
    }

    private static boolean allows(String allowed, ReplyAddress address) {
        if (allowed.equals(address.replyTo())) return true;
        if (!address.exchange().isEmpty()) return false;
        var queue = address.routingKey();
        return allowed.endsWith("*")
                ? queue.startsWith(allowed.substring(0, allowed.length() - 1))
                : queue.equals(allowed);
    }
}
