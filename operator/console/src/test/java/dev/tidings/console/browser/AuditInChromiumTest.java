package dev.tidings.console.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.TestConsole;
import dev.tidings.console.audit.RestoredShop;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Route;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("chromium")
@Tag("release-browser")
@ExtendWith(TestConsole.Extension.class)
class AuditInChromiumTest {

    private static final String QUEUE = "service=" + RestoredShop.EMAILS + "&queue=" + RestoredShop.RECEIPTS;

    @Test
    void a_repair_and_a_seek_are_planned_and_carried_out(TestConsole console) {
        var sent = RestoredShop.open(console);
        var person = new Inspector(
                console.browser(Role.OPERATOR), console.standalone().routes());

        person.open("audit").sees("3 messages are missing").check("audit");
        person.open("message/find?list=true&text=" + RestoredShop.IN_BODY)
                .sees("in the archive")
                .check("find-archived");
        person.open("message?id=4740")
                .sees("1 message of this story is missing")
                .check("story-missing");
        person.open("audit/repair?" + QUEUE).sees("handles 3 messages again").check("repair-plan");
        person.submit("#start-form .primary").sees("handles 3 messages again");
        await().until(() -> sent.size() == 3);
        person.open("audit")
                .submit("#again button")
                .sees("No message is missing")
                .check("audit-proven");
        person.open("audit/seek?" + QUEUE).check("seek");
        person.open("audit/seek?to=now&" + QUEUE).sees("gives up each message").check("seek-plan");
        person.submit("#start-form .primary").sees("gives up each message");

        console.database().execute("delete from orders.archive where subject = '4701'");
        await().until(() -> console.operator()
                .postJson("api/v1/archive/audit", "{}")
                .text()
                .contains("that the publisher has lost"));
        person.open("audit").sees("lost or changed by the publisher").check("audit-lost");
        person.confirm("settle", "[data-opens=settle]", "entered again").sees("Settled 2 messages");

        person.assertNoFault();
        assertThat(person.visited())
                .containsAll(console.standalone().routes().stream()
                        .filter(AuditInChromiumTest::covers)
                        .map(Route::toString)
                        .toList());
    }

    static boolean covers(Route route) {
        return route.pattern().startsWith("audit");
    }
}
