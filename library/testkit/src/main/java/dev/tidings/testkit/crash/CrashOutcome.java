package dev.tidings.testkit.crash;

import dev.tidings.Message;
import dev.tidings.deadletter.DeadLetter;
import java.util.List;

/**
 * The result of a schedule after all work is done.
 *
 * @param messages messages that the service published in committed transactions, in commit order. Messages that it
 *     scheduled for later are not included
 * @param deadLetters dead letters of the service, ordered by id
 * @param appended events of all streams, in the order of their positions
 */
public record CrashOutcome(List<Message<?>> messages, List<DeadLetter> deadLetters, List<Record> appended) {

    public CrashOutcome {
        messages = List.copyOf(messages);
        deadLetters = List.copyOf(deadLetters);
        appended = List.copyOf(appended);
    }

    /** Returns the data of the published messages of this type, in commit order. */
    public <T> List<T> published(Class<T> type) {
        return messages.stream()
                .map(Message::data)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }
}
