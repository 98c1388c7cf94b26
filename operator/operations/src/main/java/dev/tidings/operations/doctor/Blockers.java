package dev.tidings.operations.doctor;

import java.sql.SQLException;
import java.util.List;

/**
 * The dead letters or retries of a queue behind which other messages wait.
 *
 * @param numbers empty if there are too many for a command. A remedy then covers the whole queue, and says so
 */
record Blockers(String queue, List<String> numbers) {

    private static final int MOST_NAMED = 50;

    /** Selects the first message of each subject that has waiting ones, as the function {@code troubles} does. */
    private static final String FIRST = """
        select distinct first.id
          from (select queue, subject, publisher, min(least(nullif(time, 'epoch'), came_at)) as since
                  from (select queue, subject, publisher, time, came_at from {schema}.unhandled where state = 'BEHIND' and queue = ?
                         order by subject, publisher limit ?) behind group by queue, subject, publisher) chain,
               {schema}.unhandled_first(chain.queue, chain.subject, chain.publisher) first
         where first.state = ? and (first.state = 'DEAD' or since < now() - interval '10 minutes') limit ?""";

    static Blockers of(Tables tables, Tables.Found queue, String state) throws SQLException {
        // The tables of preview 6 cannot answer the query.
        if (queue.subjects() > MOST_NAMED || !tables.store().missingTables().isEmpty())
            return new Blockers(queue.name(), List.of());
        var ids = tables.service()
                .query(FIRST, row -> row.getLong(1), queue.name(), tables.bound(), state, queue.subjects());
        return new Blockers(
                queue.name(), ids.stream().sorted().map(String::valueOf).toList());
    }

    /** Returns the arguments of a command that selects them. */
    String arguments() {
        return " --queue " + queue + (numbers.isEmpty() ? "" : " " + String.join(" ", numbers));
    }

    /** Returns a sentence if the arguments select more than the blockers. */
    String caveat() {
        return numbers.isEmpty() ? " The command covers the whole queue, also messages that block no other." : "";
    }

    Finding narrow(Finding finding) {
        return finding.where("only", String.join(",", numbers));
    }
}
