package dev.tidings.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.TestConsole;
import dev.tidings.console.sample.Rows;
import dev.tidings.console.web.Role;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Long names of services, in Chromium. */
@Tag("chromium")
@ExtendWith(TestConsole.Extension.class)
@Tag("release-browser")
class NamesInChromiumTest {

    private static final String SCHEMA = "customer_notification_service_tidings";

    private static final String BROKEN_WORDS = """
        const texts = document.createTreeWalker(main, NodeFilter.SHOW_TEXT), range = new Range(), broken = [];
        while (texts.nextNode())
          for (const word of texts.currentNode.data.matchAll(/customer|notification|service|tidings/g)) {
            range.setStart(texts.currentNode, word.index);
            range.setEnd(texts.currentNode, word.index + word[0].length);
            if (range.getClientRects().length > 1) broken.push(word[0] + ' of ' + texts.currentNode.data);
          }
        return broken;""";

    @Test
    void a_long_name_breaks_only_between_its_words_and_fits_a_phone(TestConsole console) {
        Rows.of(console, SCHEMA)
                .publishes("mail.sent")
                .consumes("mails.queue", "mail.sent")
                .deadLetters("mails.queue", "java.io.IOException", 2)
                .stuckSaga("welcome");
        Rows.of(console, TestConsole.ORDERS).consumes("bills.queue", "mail.sent");
        console.database().execute("update orders.service_queue set source = 'urn:shop:' || repeat('long-enough-', 9)");
        console.database().execute("update " + SCHEMA + ".unhandled set first_failure = last_failure, detail = ''");
        var person = new Inspector(
                console.browser(Role.OPERATOR), console.standalone().routes());

        for (var page : List.of("", "flow", "flow?service=" + SCHEMA, "contracts", "failed", "sagas")) {
            person.open(page).sees(SCHEMA).check("long-names-" + page.replaceAll("\\W", "-"));
            for (int width : List.of(1024, 1280))
                assertThat((List<?>) person.browser().size(width).driver().executeScript(BROKEN_WORDS))
                        .as("broken words of /%s at %d px", page, width)
                        .isEmpty();
        }
        person.assertNoFault();
    }
}
