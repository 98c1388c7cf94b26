package dev.tidings.console.browser;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.console.TestConsole;
import dev.tidings.console.sample.Rows;
import dev.tidings.console.web.Role;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The pages without data, without a database and without a login, in Chromium. */
@Tag("chromium")
@ExtendWith(TestConsole.Extension.class)
@Tag("release-browser")
class StatesInChromiumTest {

    private static Inspector inspector(TestConsole console) {
        return new Inspector(
                console.browser(Role.OPERATOR), console.standalone().routes());
    }

    @Test
    void pages_are_sound_while_they_are_empty_and_while_their_database_is_down(TestConsole console) {
        Rows.of(console, TestConsole.ORDERS);
        var person = inspector(console);
        person.open("").sees("Nothing is late or broken").check("empty-overview");
        person.open("failed").sees("No dead letters").check("empty-failed");
        person.open("message?id=4711").sees("Nothing found").check("empty-message");

        console.database().stop();
        console.pass(Duration.ofMinutes(1));

        person.open("").sees("Cannot check").check("down-overview");
        person.open("failed").sees("No data from").check("down-failed");
        person.open("failed/orders/1").sees("No answer").check("down-letter", 503);
        person.assertNoFault();
    }

    @Test
    void the_login_and_the_page_of_an_error_are_sound(TestConsole console) {
        console.configure(options -> options.printLinks(link -> {}));
        var person = inspector(console);

        person.open("no-such-page").sees("Not found").check("not-found", 404);
        person.submit(".account button").sees("Log in").check("login", 401);
        person.submit(".gate button").sees("A new link is in the terminal").check("link-printed");
        person.assertNoFault();
    }

    @Test
    void the_checks_notice_each_kind_of_fault(TestConsole console) {
        var person = inspector(console).open("message");
        person.browser().driver().executeScript("""
            main.insertAdjacentHTML('beforeend', '<input><p style="color: red">Red</p><p class="nowrap">' + 'wide '.repeat(20));
            search.dataset.opens = 'nothing';
            search.click()""");

        assertThatThrownBy(person.check("faulty")::assertNoFault)
                .hasMessageContainingAll("label at", "Content Security Policy", "scrolls sideways", "TypeError");
    }
}
