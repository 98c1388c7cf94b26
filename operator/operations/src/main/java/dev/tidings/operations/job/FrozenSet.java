package dev.tidings.operations.job;

import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.operations.cause.Cause;
import dev.tidings.operations.cause.CauseCode;
import dev.tidings.operations.cause.CauseTally;
import dev.tidings.operations.cause.LetterFilter;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ids that a job has counted. A bound on ids or on time would not do: a letter with a lower id and an earlier time
 * can commit after the count. Places begin at 0. The caller holds the lock on the job.
 */
final class FrozenSet {

    /** The dead letters that one step of the count looks at, and so the ids in one row at most. */
    static final int PAGE = 5_000;

    /**
     * Looks at one page of dead letters, however few of them match, and adds those that do. The conditions are those
     * of {@code UnhandledFilter}.
     */
    private static final String COUNT = """
        with j as materialized (select * from {schema}.operator_job where id = ?),
             page as materialized ({page}),
             found as (
                 select array_agg(u.id order by u.id) as ids, count(*) as size, array_agg(distinct u.queue) as queues
                   from page u, j
                  where u.state = 'DEAD' and u.last_failure <= j.as_of - coalesce(j.older_than_ms, 0) * interval '1 ms'
                    and (j.younger_than_ms is null or u.last_failure > j.as_of - j.younger_than_ms * interval '1 ms')
                    and (j.queue is null or u.queue = j.queue) and (j.type is null or u.type = j.type)
                    and (j.subject is null or u.subject = j.subject) and {reason}
                    and (j.exception is null or u.exception = j.exception
                         or right(u.exception, length(j.exception) + 1) = '.' || j.exception and strpos(j.exception, '.') = 0)),
             kept as (insert into {schema}.operator_job_letters select j.id, j.total, f.ids from j, found f where f.size > 0)
        update {schema}.operator_job job
           set total = total + f.size, counted_to = coalesce((select max(id) from page), counted_to),
               queues = array(select distinct q from unnest(job.queues || f.queues) q order by q limit 100),
               state = case when (select count(*) from page) < {size} then 'COUNTED' else state end,
               moved_at = clock_timestamp(), due_at = clock_timestamp(), errors = 0, error = null
          from found f where job.id = (select id from j)""".replace("{size}", String.valueOf(PAGE));

    private static final String PAGE_BY_FILTER = """
        select id, state, queue, type, subject, reason, exception, detail, last_failure from {schema}.unhandled
         where state = 'DEAD' and id > (select counted_to from j) order by id limit\s""" + PAGE;

    private static final String PAGE_BY_IDS = """
        select chosen.id, u.state, u.queue, u.type, u.subject, u.reason, u.exception, u.detail, u.last_failure
          from (select i as id from j, unnest(j.ids) i where i > j.counted_to order by i limit {size}) chosen
               left join lateral (select * from {schema}.unhandled where id = chosen.id limit 1) u on true""".replace("{size}", String.valueOf(PAGE));

    /** A page whose causes were judged before, because SQL does not know them. Other letters have only their id. */
    private static final String JUDGED_PAGE = """
        select judged.id, u.state, u.queue, u.type, u.subject, u.exception, u.last_failure
          from unnest(?::bigint[], ?::boolean[]) judged (id, matches)
               left join lateral (select * from {schema}.unhandled where id = judged.id and matches limit 1) u on true""";

    private static final String WITH_JOB = "with j as materialized (select * from {schema}.operator_job where id = ?) ";

    /**
     * The column {@code reason} also holds the cause, after this mark. A console of an earlier release may run a step of
     * the count. It then matches no letter, whereas it would ignore another column and count all causes.
     */
    private static final String CAUSE_MARK = "\ncause ";

    private static final String CAUSES = """
        select %s
          from (select unnest(ids) as number from {schema}.operator_job_letters where job = ? and place < 10000
                 limit 10000) counted,
               lateral (select * from {schema}.unhandled where id = number limit 1) u
         where state = 'DEAD' group by %s""".formatted(CauseTally.COLUMNS, CauseCode.COLUMNS);

    /** Selects ids from a place on. The slice ends with its row, so it may be shorter than asked for. */
    private static final String SLICE = """
        select unnest(slice) from (
            select ids[(?::bigint - place + 1)::int : (?::bigint - place)::int] as slice from {schema}.operator_job_letters
             where job = ? and place <= ? order by place desc limit 1) piece""";

    /**
     * Selects the first replayed letter whose attempt has not ended. A letter behind an earlier one of its subject does
     * not count, because it may wait for a person. Each look-up uses the key alone, whatever the statistics say.
     */
    private static final String FIRST_OPEN = """
        select given.id from unnest(?::bigint[]) given (id),
               lateral (select * from {schema}.unhandled where id = given.id limit 1) u
         where u.state = 'RETRY' and u.ended = 0 and u.replay is not null
           and (u.leads or not u.blocks or {schema}.unhandled_before(u.queue, u.subject, u.publisher, u.stamp, u.id) is null)
         limit 1""";

    private static final String FIRST_BLOCKING = """
        select given.id from unnest(?::bigint[]) given (id),
               lateral (select blocks from {schema}.unhandled where id = given.id limit 1) u
         where u.blocks limit 1""";

    private final Service service;
    private final UUID job;

    FrozenSet(Service service, UUID job) {
        this.service = service;
        this.job = job;
    }

    static @Nullable String storedReason(LetterFilter filter) {
        var reason = filter.conditions().reason();
        return filter.cause() == null ? reason : Objects.toString(reason, "") + CAUSE_MARK + filter.cause();
    }

    void countNextPage(boolean byIds) throws SQLException {
        var page = byIds ? PAGE_BY_IDS : PAGE_BY_FILTER;
        var stored = service.query(WITH_JOB + "select coalesce(reason, '') from j", row -> row.getString(1), job)
                .getFirst()
                .split(CAUSE_MARK, 2);
        if (stored.length == 2) countCause(page, stored[0], stored[1]);
        else
            service.update(
                    COUNT.replace("{page}", page).replace("{reason}", "(j.reason is null or u.reason = j.reason)"),
                    job);
    }

    private void countCause(String page, String reason, String cause) throws SQLException {
        record Judged(long id, boolean matches) {}
        var judged = service.query(
                WITH_JOB + page,
                row -> new Judged(
                        row.getLong("id"),
                        (reason.isEmpty() || reason.equals(row.getString("reason")))
                                && CauseCode.of(row).startsWith(cause)),
                job);
        service.update(
                COUNT.replace("{page}", JUDGED_PAGE).replace("{reason}", "true"),
                job,
                judged.stream().mapToLong(Judged::id).toArray(),
                judged.stream().map(Judged::matches).toArray(Boolean[]::new));
    }

    List<Cause> causes() throws SQLException {
        var tally = new CauseTally(null);
        ByIndex.read(service, bound -> bound.query(CAUSES, row -> tally.add(row, true), job));
        return tally.causes();
    }

    /** Returns 1 to {@code most} ids, from a place within the set. */
    List<Long> slice(long place, long most) throws SQLException {
        var ids = service.query(SLICE, row -> row.getLong(1), place, place + Math.min(most, PAGE), job, place);
        if (ids.isEmpty())
            throw new SQLException("the table operator_job_letters lacks the letters of job " + job, "P0002");
        return ids;
    }

    @Nullable
    Long firstWithoutOutcome(List<Long> ids) throws SQLException {
        return first(FIRST_OPEN, ids);
    }

    /** Returns the ids up to the first letter that blocks its subject, and that letter. */
    List<Long> upToFirstBlocking(List<Long> ids) throws SQLException {
        var blocking = first(FIRST_BLOCKING, ids);
        return blocking == null ? ids : ids.subList(0, ids.indexOf(blocking) + 1);
    }

    void delete() throws SQLException {
        service.update("delete from {schema}.operator_job_letters where job = ?", job);
    }

    private @Nullable Long first(String sql, List<Long> ids) throws SQLException {
        Object array = ids.stream().mapToLong(Long::longValue).toArray();
        var found = service.query(sql, row -> row.getLong(1), array);
        return found.isEmpty() ? null : found.getFirst();
    }
}
