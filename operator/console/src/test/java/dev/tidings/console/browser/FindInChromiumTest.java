package dev.tidings.console.browser;

import dev.tidings.console.TestConsole;
import dev.tidings.console.web.Role;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("chromium")
@Tag("release-browser")
@ExtendWith(TestConsole.Extension.class)
class FindInChromiumTest {

    @Test
    void the_results_of_a_search_and_the_choice_of_stuck_sagas_are_sound(TestConsole console) {
        console.database().execute("""
            insert into orders.unhandled (queue, state, source, message_id, type, subject, blocks, attempts, ended, reason, detail,
                                          exception, exchange, routing_key, properties, body)
            select 'email.user.created.queue', 'DEAD', '/users', i, 'user.created', gen_random_uuid(), false, 1, 1, 'handler-failed',
                   'the mail server rejected the mail (552)', 'dev.tidings.shop.email.MailRefused', 'e', 'k', '{}',
                   '{"data":{"userId":"c8264b47-cc78-4e28-ad24-505c23211ce0","email":"ada@example.org","name":"Ada Lovelace"}}'
              from generate_series(1, 21) i;
            insert into orders.saga (id, name, version, key, status, state, progress, correlation_id)
            select uuidv7(), 'order', 1, gen_random_uuid(), 'STUCK', '{}', '{"stuck_reason": "the bank refused the refund"}', 'c'
              from generate_series(1, 3)""");
        var person = new Inspector(
                console.browser(Role.OPERATOR), console.standalone().routes());

        person.open("message/find?text=ada@example.org").sees("stopped early").check("found");
        person.open("message/find?text=grace@example.org").sees("Nothing found").check("empty-found");
        person.open("sagas?status=stuck").check("stuck-sagas");
        person.find("tbody [type=checkbox]").click();
        person.follow(".saga-chosen").sees("Resume 1 saga of orders?").check("resume-sagas");
        person.assertNoFault();
    }
}
