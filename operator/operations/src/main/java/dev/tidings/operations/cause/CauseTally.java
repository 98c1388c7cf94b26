package dev.tidings.operations.cause;

import static java.util.Objects.requireNonNull;

import dev.tidings.operations.text.StorableText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts dead letters by cause. If one exception has many texts, for example with a name in each, they form one mixed
 * group. So they do not push the other causes out of a list. Not thread-safe.
 */
public final class CauseTally {

    /**
     * The columns that {@link #add} reads, from rows that are grouped by {@link CauseCode#COLUMNS}. One text holds number,
     * time and error of all letters, because the driver reads it many times faster than a row for each.
     */
    public static final String COLUMNS = CauseCode.COLUMNS + """
        , string_agg(concat_ws(chr(1), id, coalesce(date_part('epoch', last_failure) * 1000000, 0)::bigint,
                               replace(coalesce(detail, ''), chr(1), chr(2))), chr(1)) as letters""";

    private static final int MOST_TEXTS = 10;
    private static final int MOST_TEXTS_OF_A_CHOSEN_GROUP = 25_000;
    private static final int LONGEST_SAMPLE = 300;

    private final @Nullable String chosen;
    private final int mostTexts;
    private final Map<String, Cause> totals = new HashMap<>();
    private final Map<String, Map<String, Cause>> texts = new HashMap<>();

    /** @param chosen the code of the only cause to count, or null. The code of a mixed group splits that group */
    public CauseTally(@Nullable String chosen) {
        this.chosen = chosen;
        this.mostTexts = chosen == null ? MOST_TEXTS : MOST_TEXTS_OF_A_CHOSEN_GROUP;
    }

    /** Counts the letters of a row that have the chosen cause. Returns the number of all its letters. */
    public long add(ResultSet row, boolean isExact) throws SQLException {
        var fields = row.getString("letters").split("\1", -1);
        var byWords = new HashMap<List<String>, Sum>();
        var byText = new HashMap<String, Sum>();
        for (int i = 0; i < fields.length; i += 3)
            byText.computeIfAbsent(
                            fields[i + 2], text -> byWords.computeIfAbsent(ErrorText.words(text), words -> new Sum()))
                    .add(Long.parseLong(fields[i]), Long.parseLong(fields[i + 1]), fields[i + 2]);
        for (var each : byWords.entrySet()) {
            var code = CauseCode.of(row, each.getKey());
            if (chosen == null || code.startsWith(chosen)) add(each.getValue().asCause(code, row, isExact));
        }
        return fields.length / 3;
    }

    private void add(Cause cause) {
        var kind = CauseCode.ofAllTexts(cause.code());
        totals.merge(kind, cause, Cause::plus);
        var ofKind = texts.computeIfAbsent(kind, key -> new HashMap<>());
        if (ofKind.size() <= mostTexts) ofKind.merge(cause.code(), cause, Cause::plus);
    }

    /** Letters with the same words. */
    private static final class Sum {

        private final LongSummaryStatistics micros = new LongSummaryStatistics();
        private long latest = Long.MIN_VALUE;
        private String sample = "";

        void add(long number, long failedAt, String text) {
            micros.accept(failedAt);
            if (number < latest) return;
            latest = number;
            sample = text;
        }

        Cause asCause(String code, ResultSet row, boolean isExact) throws SQLException {
            return new Cause(
                    code,
                    row.getString("queue"),
                    row.getString("type"),
                    row.getString("reason"),
                    row.getString("exception"),
                    micros.getCount(),
                    isExact,
                    Instant.EPOCH.plus(micros.getMin(), ChronoUnit.MICROS),
                    Instant.EPOCH.plus(micros.getMax(), ChronoUnit.MICROS),
                    sample.length() <= LONGEST_SAMPLE ? sample : StorableText.cut(sample, LONGEST_SAMPLE),
                    latest);
        }
    }

    /** Returns the causes, the largest first. */
    public List<Cause> causes() {
        var causes = new ArrayList<Cause>();
        texts.forEach((kind, ofKind) -> {
            if (ofKind.size() > mostTexts) causes.add(requireNonNull(totals.get(kind)));
            else causes.addAll(ofKind.values());
        });
        causes.sort(Comparator.comparingLong(Cause::count)
                .reversed()
                .thenComparing(Cause::queue)
                .thenComparing(cause -> String.valueOf(cause.type()))
                .thenComparingLong(Cause::latest));
        return causes;
    }
}
