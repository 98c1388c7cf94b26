package dev.tidings.internal.saga;

import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.SagaWaits.Version;
import dev.tidings.saga.Saga;
import dev.tidings.spi.DatabaseOutage;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The versions of a saga that wait for events, and that this instance lacks. Thread-safe. */
final class OtherVersions {

    private static final Logger log = LoggerFactory.getLogger(Saga.class);

    private final String name;
    private final List<Integer> known;
    private final SagaWaits store;
    private final Set<Integer> reported = ConcurrentHashMap.newKeySet();
    private volatile @Nullable List<Version> last;

    /** @param known the newest last */
    OtherVersions(String name, List<Integer> known, SagaWaits store) {
        this.name = name;
        this.known = known;
        this.store = store;
    }

    /** Asks the store. A later version goes first, because it usually has the earlier ones too. */
    @Nullable
    String whyStandBack() {
        int newest = read().stream()
                .filter(Version::isRunning)
                .mapToInt(Version::number)
                .max()
                .orElse(0);
        return newest <= known.getLast()
                ? null
                : "the instances with version " + newest + " of saga " + name + " take its events";
    }

    /** Returns whether the last answer of the store had a version in use. */
    boolean areInUse() {
        var versions = last;
        return versions != null && versions.stream().anyMatch(each -> each.isRunning() || each.hasSagas());
    }

    /** Returns the versions whose open sagas may wait for a type, in rising order. */
    List<Integer> awaiting(String type) {
        return Objects.requireNonNullElseGet(last, this::read).stream()
                .filter(each -> each.hasSagas() && each.types().contains(type))
                .map(Version::number)
                .sorted()
                .toList();
    }

    private List<Version> read() {

        var versions = DatabaseOutage.ask(() -> store.versionsBesides(name, known));
        for (var each : versions) {
            if (each.isRunning() || !each.hasSagas()) reported.remove(each.number());
            else if (reported.add(each.number()))
                log.warn(
                        "saga version missing, saga={} version={}; its sagas and their events wait until it is deployed again",
                        name,
                        each.number());
        }
        last = versions;
        return versions;
    }
}
