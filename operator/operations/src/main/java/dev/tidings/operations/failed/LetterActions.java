package dev.tidings.operations.failed;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.util.Set;

/** The actions of one person on single dead letters. Each changes only the version that the person has seen. */
public final class LetterActions {

    /** The store's discard takes the subject's lock before the row's. The opposite order could deadlock with it. */
    private static final String LOCK_SUBJECT =
            "select {schema}.lock_subject(queue, subject) from {schema}.unhandled where id = ? and blocks";

    /** A second person waits for the first one's commit, and then finds no row. */
    private static final String LOCK =
            "select from {schema}.unhandled where id = ? and state = 'DEAD' and " + Letter.VERSION + " = ? for update";

    private final Service service;
    private final String who;

    /** The result of an action. */
    public enum Outcome {
        /** The letter is replayed with the body that it had. */
        REPLAYED,
        /** The letter is replayed with a new body. */
        EDITED,
        DISCARDED,
        /** Nothing has changed: the letter is gone, or has another version. */
        OUTDATED
    }

    public LetterActions(Service service, String who) {
        this.service = service;
        this.who = who;
    }

    public Outcome replay(Letter letter, long version, String why) throws SQLException {
        long id = letter.facts().id();
        long count = service.act(
                new Action(who, "dlq replay", about(letter), why),
                bound ->
                        locks(bound, id, version) && bound.store().deadLetters().replay(id) ? 1 : 0);
        return count == 0 ? Outcome.OUTDATED : Outcome.REPLAYED;
    }

    /**
     * Replays the letter with the text as its body. An unchanged text is no edit.
     *
     * @throws IllegalArgumentException if the body cannot be edited, or the text cannot take its place; says why
     */
    public Outcome edit(Letter.Content content, long version, String text, String why) throws SQLException {
        var letter = content.letter();
        if (letter.version() != version || letter.facts().discarded() != null) return Outcome.OUTDATED;
        var body = EditableBody.of(content).with(text);
        if (body.isEmpty()) return replay(letter, version, why);
        EditedIdentity.requireSame(
                letter.facts(), content.properties(), content.body().start(), body.get());
        long id = letter.facts().id();
        long count = service.act(
                new Action(who, "dlq replay", about(letter) + ", with an edited body", why),
                bound ->
                        locks(bound, id, version) && bound.store().deadLetters().replay(id, body.get()) ? 1 : 0);
        return count == 0 ? Outcome.OUTDATED : Outcome.EDITED;
    }

    /** @throws IllegalArgumentException if the reason is blank */
    public Outcome discard(Letter letter, long version, String why) throws SQLException {
        if (why.isBlank()) throw new IllegalArgumentException("A discard needs a reason.");
        long id = letter.facts().id();
        long count = service.act(new Action(who, "dlq discard", about(letter), why), bound -> {
            bound.query(LOCK_SUBJECT, row -> true, id);
            return locks(bound, id, version)
                    ? bound.store().deadLetters().discard(UnhandledFilter.ALL.ids(Set.of(id)), why)
                    : 0;
        });
        return count == 0 ? Outcome.OUTDATED : Outcome.DISCARDED;
    }

    private static boolean locks(Service bound, long id, long version) throws SQLException {
        return !bound.query(LOCK, row -> true, id, version).isEmpty();
    }

    /** Names the message too, because the number leads nowhere once the letter has taken effect. */
    private static String about(Letter letter) {
        var message = letter.facts().message();
        return "number " + letter.facts().id() + ", queue " + message.queue()
                + (message.id() == null ? "" : ", message " + message.id());
    }
}
