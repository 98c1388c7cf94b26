package dev.tidings.eventstore;

import dev.tidings.internal.records.RecordAdvice;

/**
 * Settings for the snapshots of long streams. With them, a {@link Decider} reads only the events since the last
 * snapshot. A snapshot is a cache: if the state does not read back equal, the decider reads all events.
 *
 * <p>Tidings then logs a warning. The usual causes are a null without {@code Nullable}, and a sealed interface without
 * {@code JsonTypeInfo}. Order counts too: declare a {@code LinkedHashSet} as such, and set the comparator of a sorted
 * collection in the record's constructor.
 *
 * @param state the record of the state. If its components change, old snapshots are ignored. Mark personal components
 *     with {@link dev.tidings.Personal}
 * @param every the number of events between two snapshots, such as 100
 * @param revision snapshots of other revisions are ignored. Tidings notices a change of {@code evolve} by a sample of
 *     each stream's events. Raise the revision if the change concerns only rare values or personal components
 */
public record Snapshots<S>(Class<S> state, int every, int revision) {

    public Snapshots {
        if (!state.isRecord())
            throw new IllegalArgumentException(state.getName() + " is not a record" + RecordAdvice.on(state) + ".");
        if (every < 1) throw new IllegalArgumentException("A state is kept after 1 event or more, not " + every + ".");
    }
}
