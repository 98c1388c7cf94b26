package dev.tidings.console.sagas;

import dev.tidings.operations.saga.SagaList;
import dev.tidings.operations.services.Answers;
import dev.tidings.operations.services.Answers.Answer;
import java.util.List;

/** One page of sagas of each service. */
public record ListPage(SagaList.Query query, Answers<SagaList> answers) {

    /** Returns the services that have something to show, or more to look at. */
    public List<Answer<SagaList>> shown() {
        return answers.answers().stream()
                .filter(each -> !each.value().sagas().isEmpty() || each.value().next() != null)
                .toList();
    }

    public String whyEmpty() {
        return switch (query.group()) {
            case STUCK -> "A saga appears here if it can neither continue nor be undone without a person.";
            case FAILING -> "A saga appears here after its service has failed to advance it three times in a row.";
            case ACTIVE, RUNNING -> "A saga appears here from its start event until its end.";
            case COMPENSATING -> "A saga appears here while its steps are being undone.";
            case COMPLETED -> "A saga appears here when all its steps are done.";
            case COMPENSATED -> "A saga appears here when a step has failed and the others are undone.";
            case CANCELLED -> "A saga appears here when somebody has cancelled it and its steps are undone.";
            case ALL -> "A saga appears here when its start event arrives.";
        };
    }
}
