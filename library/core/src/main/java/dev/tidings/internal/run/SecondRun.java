package dev.tidings.internal.run;

import static java.util.stream.Collectors.joining;

import dev.tidings.Message;
import dev.tidings.internal.run.FirstRun.FollowUp;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares what one transaction publishes for a repaired message with its {@link FirstRun}. Not thread-safe. */
public final class SecondRun {

    private static final int MOST_NAMED = 2;

    private final List<FollowUp> first;
    private final @Nullable String subject;
    private final List<Published> published = new ArrayList<>();
    private final Set<String> works = new HashSet<>();
    private volatile @Nullable String difference; // the handler has a thread of its own

    /** @param isDerived whether its id is a stable one, which depends on its subject */
    private record Published(Message<?> message, boolean isDerived, long position) {}

    public SecondRun(FirstRun first, Message<?> repaired) {
        this.first = first.followUps();
        this.subject = repaired.subject();
    }

    /** Precedes the handler. Messages without stable ids may leave although its transaction rolls back. */
    public void begin() {
        published.clear();
        works.clear();
        for (var each : first)
            if (each.mark() != null && each.mark().work().equals(RunMark.RANDOM_ID))
                refuse(each.queue() + " has got " + each.id() + ", which was published without stable ids, as by"
                        + " REQUIRES_NEW. It would get it again under a new id");
    }

    public void works(String work) {
        works.add(work);
    }

    public void published(Message<?> message, boolean isDerived, long position) {
        published.add(new Published(message, isDerived, position));
    }

    public void dropSince(long mark) {
        published.removeIf(each -> each.position() >= mark);
    }

    /** Precedes the commit. */
    public void requireSame() {
        for (var each : first) {
            var why = differenceTo(each);
            if (why != null) refuse(why + ". Now the handler publishes " + secondVersion());
        }
    }

    private @Nullable String differenceTo(FollowUp got) {
        var mark = got.mark();
        var has = got.queue() + " has got " + got.id();
        var again = published.stream()
                .map(Published::message)
                .filter(each -> each.id().equals(got.id()))
                .findAny();
        if (again.isPresent()) {
            var now = RunMark.on(again.get());
            if (mark == null || now == null) return null;
            if (!now.data().equals(mark.data())) return has + " with other data";
            return newFor(got, false)
                    .map(more -> has + ", but not " + more.id())
                    .orElse(null);
        }
        if (mark != null) return works.contains(mark.work()) ? has : null;
        if (!got.id().isEmpty()) return newFor(got, false).isPresent() ? has : null;
        return newFor(got, true)
                .map(each -> got.queue() + " is behind, and may still get " + each.type() + " with another subject")
                .orElse(null);
    }

    /** Returns a message for the same queue that it does not know. */
    private Optional<Message<?>> newFor(FollowUp got, boolean onlyOtherSubjects) {
        return published.stream()
                .filter(Published::isDerived)
                .<Message<?>>map(Published::message)
                .filter(each -> got.mayHave(each.type()))
                .filter(each -> first.stream().noneMatch(known -> known.id().equals(each.id())))
                .filter(each -> !onlyOtherSubjects
                        || (each.subject() != null && !each.subject().equals(subject)))
                .findFirst();
    }

    private String secondVersion() {
        if (published.isEmpty()) return "nothing";
        return published.stream()
                        .limit(MOST_NAMED)
                        .map(Published::message)
                        .map(each ->
                                each.type() + " " + each.id() + (each.subject() == null ? "" : " of " + each.subject()))
                        .collect(joining(", "))
                + (published.size() > MOST_NAMED ? " and more" : "");
    }

    private void refuse(String why) {
        difference = "before a restore, this message may have had another result: " + why
                + ". Correct the data by hand and discard it, or replay it to accept the new result";
        throw new IllegalStateException(difference);
    }

    /** Returns null unless it has refused the work. */
    public @Nullable String difference() {
        return difference;
    }
}
