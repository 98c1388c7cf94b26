package dev.tidings.console.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.TestConsole;
import dev.tidings.console.audit.PurgedShop;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Route;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("chromium")
@Tag("release-browser")
@ExtendWith(TestConsole.Extension.class)
class AuditInChromiumTest {

    @Test
    void a_repair_is_planned_stopped_and_carried_out(TestConsole console) throws SQLException {
        var sent = PurgedShop.open(console);
        var person = new Inspector(
                console.browser(Role.OPERATOR), console.standalone().routes());

        person.open("audit").sees("3 messages are missing").check("audit");
        person.open("message/find?list=true&text=" + PurgedShop.IN_BODY)
                .sees("in the archive")
                .check("find-archived");
        person.open("message?id=4740")
                .sees("1 message of this story is missing")
                .check("story-missing");
        person.open("audit").submit("tbody .primary").sees("gets 3 messages").check("repair-plan");
        try (var obstacle = console.database().dataSource().getConnection();
                var statement = obstacle.createStatement()) {
            statement.execute("select pg_advisory_lock(hashtext('tidings repair emails'), hashtext('"
                    + PurgedShop.RECEIPTS + "'))");
            person.submit("#start-form .primary").sees("Stored 0 of 3").submit("#stop button");
        }
        person.sees("A person has stopped it").check("repair-stopped");
        person.submit("#plan-form button").sees("planned");
        await().until(() -> sent.size() == 3);
        person.open("audit")
                .submit("#again button")
                .sees("Each message took effect")
                .check("audit-proven");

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
