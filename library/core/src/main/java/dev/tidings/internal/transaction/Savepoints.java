package dev.tidings.internal.transaction;

import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The savepoints of a transaction, as far as the client has seen them. For databases that cannot be asked. Not thread-safe. */
final class Savepoints {
    /** Applies only at the start of the SQL or after another match, so never inside a literal. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?is)(?:\\s|/\\*.*?\\*/|--[^\\n]*)*+(?:(?<set>savepoint)|(?<release>release)|rollback(?:\\s+\\w+)?\\s+to)"
                    + "\\s+(?:savepoint\\s+)?(?:\"(?<quoted>[^\"]+)\"|(?<name>[^\\s;]+))\\s*;?");

    private final OwnedTransaction owner;
    private final List<Entry> entries = new ArrayList<>();

    private record Entry(
            @Nullable Savepoint savepoint, @Nullable String name, long mark) {}

    Savepoints(OwnedTransaction owner) {
        this.owner = owner;
    }

    void add(@Nullable Savepoint savepoint, @Nullable String name) {
        entries.add(new Entry(savepoint, name, RollbackWatch.nextMark()));
    }

    boolean has(Savepoint savepoint) {
        return indexOf(savepoint) >= 0;
    }

    void ran(String sql) {
        for (var command = COMMAND.matcher(sql); command.lookingAt(); command.region(command.end(), sql.length())) {
            var quoted = command.group("quoted");
            var name = quoted != null ? quoted : command.group("name").toLowerCase(Locale.ROOT);
            if (command.group("set") != null) add(null, name);
            else if (command.group("release") != null) released(name);
            else rolledBackTo(name);
        }
    }

    /** @param savepoint the object or the name */
    void rolledBackTo(Object savepoint) {
        int index = indexOf(savepoint);
        if (index >= 0) {
            entries.subList(index + 1, entries.size()).clear();
            owner.rolledBackTo(entries.get(index).mark(), false);
        } else if (!owner.isEmpty())
            owner.refuseCommit(
                    "The transaction has rolled back to a savepoint that Tidings has not seen. Set it with setSavepoint().");
    }

    void released(Object savepoint) {
        int index = indexOf(savepoint);
        if (index >= 0) entries.subList(index, entries.size()).clear();
    }

    /** The database finds the newest savepoint of a name, whichever object the application has kept. */
    private int indexOf(Object wanted) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            var entry = entries.get(i);
            if (wanted.equals(entry.name())) return i;
            if (wanted.equals(entry.savepoint())) return entry.name() == null ? i : indexOf(entry.name());
        }
        return -1;
    }
}
