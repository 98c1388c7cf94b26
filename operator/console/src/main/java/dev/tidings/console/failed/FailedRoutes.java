package dev.tidings.console.failed;

import static dev.tidings.console.web.Role.OPERATOR;
import static dev.tidings.console.web.Role.READER;
import static dev.tidings.console.web.Role.VIEWER;

import dev.tidings.console.web.Context;
import dev.tidings.console.web.Routes;

/** The addresses of the page Failed messages. */
public final class FailedRoutes {

    private FailedRoutes() {}

    public static void addTo(Routes routes, Context context) {
        routes.page("failed", VIEWER, call -> call.page("failed/dead.jte", DeadLettersPage.of(call)));
        routes.page("failed/discarded", VIEWER, Lists::discarded);
        routes.page("failed/retries", VIEWER, Lists::retries);
        routes.page("failed/scheduled", VIEWER, Lists::scheduled);
        routes.page("failed/outbox", VIEWER, Lists::outbox);

        routes.page("failed/{service}/{number}", VIEWER, call -> call.page("failed/letter.jte", LetterPage.of(call)));
        routes.page("failed/{service}/{number}/body", READER, LetterCalls::download);
        routes.page("failed/{service}/{number}/edit", OPERATOR, EditPage::open);
        routes.action("failed/{service}/{number}/edit", OPERATOR, EditPage::submit);
        routes.action("failed/{service}/{number}/replay", OPERATOR, LetterCalls::replayByForm);
        routes.action("failed/{service}/{number}/discard", OPERATOR, LetterCalls::discardByForm);

        routes.action("failed/retries/now", OPERATOR, WaitingCalls::retryNowByForm);
        routes.action("failed/retries/cancel", OPERATOR, WaitingCalls::cancelByForm);
        routes.action("failed/outbox/send", OPERATOR, WaitingCalls::sendByForm);
        routes.action("failed/outbox/delete", OPERATOR, WaitingCalls::deleteByForm);

        DeadLettersApi.addTo(routes);
        WaitingApi.addTo(routes);
    }
}
