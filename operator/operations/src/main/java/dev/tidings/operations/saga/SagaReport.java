package dev.tidings.operations.saga;

import dev.tidings.operations.Service;
import dev.tidings.postgres.internal.saga.PostgresSagas;
import dev.tidings.saga.Sagas.SagaTransition;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One saga with its steps and its history.
 *
 * @param stamp changes when the saga moves or gets a request. A timer that only looks at the saga leaves it alone
 * @param state null if it was not asked for
 * @param log the newest entries, the oldest of them first
 */
public record SagaReport(
        SagaSummary saga,
        String stamp,
        SagaSteps steps,
        @Nullable String state,
        List<SagaTransition> log,
        boolean isLogComplete) {

    /** A preview of the state ends after so many characters. */
    public static final int STATE_PREVIEW = 65_536;

    /** A preview of the changes in one entry of the log ends after so many characters. */
    public static final int CHANGE_PREVIEW = 2_000;

    public static final int LONGEST_LOG = 200;

    /** One statement reads saga and stamp, so that the stamp stands for what the person sees. */
    private static final String SAGA = """
        select {columns}, case when ? then left(state::text, ?) end as state,
               concat_ws('-', coalesce((select max(t.revision) from {schema}.saga_transition t where t.saga = s.id), 0),
                         lower(status), lower(request)) as stamp
          from {schema}.saga s where id = ?""".replace("{columns}", SagaSummary.COLUMNS);

    private static final String LOG = """
        select at, cause, cause_id, from_status, to_status, steps, case when ? then left(changed::text, ?) end as changed
          from {schema}.saga_transition where saga = ? order by revision desc limit ?""";

    /** How much of the application's state a report holds. */
    public enum Contents {
        NONE,
        /** A value that is longer than its preview has one character more. */
        PREVIEWS,
        WHOLE;

        private int length(int preview) {
            return this == WHOLE ? Integer.MAX_VALUE : preview + 1;
        }
    }

    record Head(SagaSummary saga, String stamp, @Nullable String state) {}

    public static Optional<SagaReport> of(Service service, UUID id, Contents contents) throws SQLException {
        var head = head(service, id, contents).orElse(null);
        if (head == null) return Optional.empty();
        var log = service.query(
                LOG,
                PostgresSagas::transition,
                contents != Contents.NONE,
                contents.length(CHANGE_PREVIEW),
                id,
                LONGEST_LOG + 1);
        return Optional.of(new SagaReport(
                head.saga(),
                head.stamp(),
                SagaSteps.of(service, head.saga()),
                head.state(),
                log.stream().limit(LONGEST_LOG).toList().reversed(),
                log.size() <= LONGEST_LOG));
    }

    /** Returns the whole state of a saga, as the format wrote it. */
    public static Optional<String> stateOf(Service service, UUID id) throws SQLException {
        return head(service, id, Contents.WHOLE).map(Head::state);
    }

    public static List<StepWait> openWaitsOf(Service service, UUID id) throws SQLException {
        return head(service, id, Contents.NONE)
                .map(head -> head.saga().openWaits())
                .orElse(List.of());
    }

    static Optional<Head> head(Service service, UUID id, Contents contents) throws SQLException {
        return service
                .query(
                        SAGA,
                        row -> new Head(SagaSummary.read(row), row.getString("stamp"), row.getString("state")),
                        contents != Contents.NONE,
                        contents.length(STATE_PREVIEW),
                        id)
                .stream()
                .findFirst();
    }
}
