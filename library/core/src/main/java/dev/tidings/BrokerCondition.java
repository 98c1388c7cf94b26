package dev.tidings;

import static java.util.Objects.requireNonNull;

/**
 * A fault that the broker reports and a person must correct, such as a missing right on a queue or a wrong password. It
 * lasts until a later try succeeds.
 *
 * @param about the affected part, such as {@code exchange user.events} or {@code consumer of email.user.queue}. Each
 *     part has at most one condition
 * @param reason the broker's answer, without credentials
 * @param remedy the action that corrects the fault
 */
public record BrokerCondition(String about, String reason, String remedy) {

    public BrokerCondition {
        requireNonNull(about, "about");
        requireNonNull(reason, "reason");
        requireNonNull(remedy, "remedy");
    }

    @Override
    public String toString() {
        return about + ": " + reason + ". " + remedy;
    }
}
