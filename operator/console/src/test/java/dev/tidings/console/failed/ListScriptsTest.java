package dev.tidings.console.failed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.Browser;
import dev.tidings.console.TestConsole;
import dev.tidings.console.web.Role;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

@ExtendWith(TestConsole.Extension.class)
@Tag("chromium")
@Tag("release-browser")
class ListScriptsTest {

    @Test
    void select_all_chooses_the_rows_of_its_list_for_either_action(TestConsole console) {
        var rows = new FailedRows(console)
                .retries(3, "mails")
                .held(1, true)
                .held(2, true)
                .held(3, false);
        var browser = console.browser(Role.OPERATOR).open("failed/retries");

        find(browser, "[data-select-all]").click();
        find(browser, ".failed-choice input").click();
        assertThat(find(browser, "[data-select-all]").getDomProperty("indeterminate"))
                .isEqualTo("true");
        find(browser, ".failed-chosen [data-opens]").click();
        find(browser, ".failed-chosen [name=why]").sendKeys("not needed", Keys.ENTER);
        await().untilAsserted(() -> assertThat(rows.states()).containsExactly("RETRY", "DEAD", "DEAD"));

        find(browser.open("failed/outbox"), "[data-select-all]").click();
        find(browser, ".failed-chosen [formaction]").click();
        await().untilAsserted(() ->
                assertThat(rows.audit().getLast()).contains("outbox send").endsWith("| 2"));
    }

    @Test
    void a_list_that_stays_open_shows_its_growing_age(TestConsole console) {
        var browser = console.browser(Role.OPERATOR).open("failed");

        browser.driver().executeScript("""
            const later = Date.now() + 3 * 3600000;
            Date.now = () => later;
            document.dispatchEvent(new Event('visibilitychange'));""");

        assertThat(find(browser, ".loaded").getText()).contains("Loaded 3 h ago");
    }

    @Test
    void the_editor_indents_without_changing_a_value(TestConsole console) {
        new FailedRows(console).dead("{\"n\":12345678901234567890.10,\"a\":[{},\"x, \\\" {y}\"]}");
        var browser = console.browser(Role.OPERATOR).open("failed/orders/1/edit");

        find(browser, "[data-indents]").click();

        assertThat(find(browser, "textarea").getDomProperty("value")).isEqualTo("""
            {
              "n": 12345678901234567890.10,
              "a": [
                {},
                "x, \\" {y}"
              ]
            }""");
    }

    private static WebElement find(Browser browser, String selector) {
        return browser.driver().findElement(By.cssSelector(selector));
    }
}
