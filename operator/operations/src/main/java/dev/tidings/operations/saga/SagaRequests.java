package dev.tidings.operations.saga;

import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.saga.SagaReport.Contents;
import dev.tidings.operations.saga.SagaSummary.Reached;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests of people to sagas. The service that defines a saga carries them out. */
public final class SagaRequests {

    private static final String LOCK = "select true from {schema}.saga where id = ? for update";

    private SagaRequests() {}

    /** A request that the status of a saga allows, and one sentence about its effect. */
    public record Offer(SagaRequest request, String effect) {
        public String verb() {
            return SagaRequests.verb(request);
        }
    }

    /**
     * @param stamp the {@link SagaReport#stamp()} that the person saw; null for a request whatever has happened since
     */
    public record Asking(
            SagaRequest request,
            String who,
            String why,
            @Nullable String stamp) {

        public Asking {
            if (why.isBlank()) throw new IllegalArgumentException("A request to a saga needs a reason.");
        }
    }

    public sealed interface Answer {
        /** The request and its audit row are stored. */
        record Asked() implements Answer {}

        record NoSuchSaga() implements Answer {}

        /** The saga has moved or got another request since the person saw it. */
        record Stale(SagaStatus status) implements Answer {}

        /** The status of the saga does not allow the request. */
        record NotAllowed(String why) implements Answer {}
    }

    public static String verb(SagaRequest request) {
        return request.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the requests that the saga's status allows, the mildest first. */
    public static List<Offer> offers(SagaSummary saga) {
        return Stream.of(SagaRequest.RESUME, SagaRequest.RETRY, SagaRequest.SKIP, SagaRequest.CANCEL)
                .filter(request -> request.isFor(saga.status()))
                .map(request -> new Offer(request, effect(request, saga)))
                .toList();
    }

    private static String effect(SagaRequest request, SagaSummary saga) {
        var current = saga.current().stream()
                .filter(step -> saga.waitOf(step.name()) == null)
                .toList();
        var steps = current.isEmpty()
                ? "the current step"
                : current.stream().map(step -> "“" + step.name() + "”").collect(Collectors.joining(" and "));
        boolean undoes = current.stream().anyMatch(Reached::undoes);
        var command = undoes ? "the command that undoes " + steps : "the command of " + steps;
        return switch (request) {
            case RESUME -> "Sends " + command + " again, and continues when its participant confirms it.";
            case RETRY ->
                saga.isOnlyWaiting()
                        ? "Looks again for an event that has arrived, or a time that is up. It does not shorten the wait."
                        : "Sends " + command + " again now, without waiting for its timeout.";
            case SKIP ->
                undoes
                        ? "Counts " + steps + " as undone without asking its participant, and undoes the earlier steps."
                        : "Counts " + steps + " as done without asking its participant, and runs the later steps.";
            case CANCEL -> "Undoes the steps so far, unless the saga has begun an irreversible step.";
        };
    }

    /** Stores a request together with its audit row. It replaces a request that is still pending. */
    public static Answer ask(Service service, UUID id, Asking asking) throws SQLException {
        var action = new Action(asking.who(), "saga " + verb(asking.request()), "saga " + id, asking.why());
        var answer = new ArrayList<Answer>(1);
        service.act(action, bound -> {
            answer.add(store(bound, id, asking));
            return answer.getFirst() instanceof Answer.Asked ? 1 : 0;
        });
        return answer.getFirst();
    }

    /** The lock has a statement of its own, so the next one sees the log of the transaction that held it. */
    private static Answer store(Service service, UUID id, Asking asking) throws SQLException {
        service.query(LOCK, row -> true, id);
        var head = SagaReport.head(service, id, Contents.NONE).orElse(null);
        if (head == null) return new Answer.NoSuchSaga();
        var status = head.saga().status();
        if (asking.stamp() != null && !asking.stamp().equals(head.stamp())) return new Answer.Stale(status);
        return service.store().sagas().request(id, asking.request(), asking.why())
                ? new Answer.Asked()
                : new Answer.NotAllowed(refusal(asking.request(), status));
    }

    private static String refusal(SagaRequest request, SagaStatus status) {
        var allowed = Arrays.stream(SagaStatus.values())
                .filter(request::isFor)
                .map(Enum::name)
                .collect(Collectors.joining(" or "));
        return "The saga is " + status + ", but " + verb(request) + " needs one that is " + allowed + ".";
    }
}
