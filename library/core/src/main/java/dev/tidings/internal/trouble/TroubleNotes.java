package dev.tidings.internal.trouble;

import dev.tidings.Trouble;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.spi.Environment;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes the troubles that only this instance knows in the store, so that the doctor and the console see them. An
 * instance without such troubles runs no statement.
 */
public final class TroubleNotes implements Chore {

    private static final Logger log = LoggerFactory.getLogger(TroubleNotes.class);

    private static final Duration EVERY = Duration.ofSeconds(5);

    /** The note of an instance that has died disappears after this time. */
    private static final Duration VALIDITY = Duration.ofSeconds(30);

    private final TroubleRecords records;
    private final String instance;
    private final Supplier<List<Trouble>> own;
    private boolean mayHaveNote;
    private boolean isFirst = true;

    public TroubleNotes(TroubleRecords records, URI source, Supplier<List<Trouble>> own, Environment environment) {
        this.records = records;
        this.instance = nameOf(source, environment);
        this.own = own;
    }

    /** The host leads a person to the log. Containers have its name in the environment, and a look-up could block. */
    private static String nameOf(URI source, Environment environment) {
        var host = System.getenv("HOSTNAME");
        return source + "/" + (host == null ? "" : host + "/")
                + ProcessHandle.current().pid() + "/"
                + Integer.toHexString(environment.random().nextInt());
    }

    @Override
    public Duration longestPause() {
        return EVERY;
    }

    /** Each instance is still connecting to the broker at its first pass, and that is no trouble. */
    @Override
    public Duration run() {
        note(own.get().stream()
                .filter(trouble -> !(isFirst && TroubleKind.BROKER_DISCONNECTED.is(trouble)))
                .toList());
        isFirst = false;
        return EVERY;
    }

    /** Deletes the note. If the database does not answer soon, the note expires. */
    @Override
    public void end() {
        note(List.of());
    }

    private void note(List<Trouble> troubles) {
        if (troubles.isEmpty() && !mayHaveNote) return;
        mayHaveNote = true;
        try {
            records.note(instance, troubles, VALIDITY);
            mayHaveNote = !troubles.isEmpty();
        } catch (UnavailableException e) { // other parts report the outage
            log.debug("troubles not noted: {}", e.toString());
        }
    }
}
