package dev.tidings.console.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.Browser;
import dev.tidings.console.TestConsole;
import gg.jte.Content;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The part of a page that refreshes itself. The tests fire its timer themselves. */
@Tag("chromium")
@ExtendWith(TestConsole.Extension.class)
@Tag("release-browser")
@Tag("sample")
class LivePartTest {

    private static final String PART = """
        <p id="round">ROUND</p>
        <ul><li id="new-ROUND">New</li> <li id="kept"><a id="link" href="flow">Flow</a></li></ul>
        <details><summary>More</summary>Less</details>
        <input id="field" aria-label="Field">
        <button data-opens="question">Ask</button>
        <dialog id="question"><form><input id="why" aria-label="Why"></form></dialog>""";

    private final AtomicInteger rounds = new AtomicInteger();
    private volatile boolean isActive = true;
    private Browser browser;

    @BeforeEach
    void open(TestConsole console) {
        var templates = new Templates();
        console.routes().page("part/of/a/page", Role.VIEWER, call -> {
            int round = rounds.incrementAndGet();
            var part = html(PART.replace("ROUND", String.valueOf(round)));
            var live = templates.render(
                    "ui/live.jte", Map.of("view", call.view(), "seconds", 86_400, "active", isActive, "content", part));
            return Response.html(templates.render(
                    "layout.jte", Map.of("view", call.view(), "title", "Part", "content", html(live))));
        });
        browser = console.browser(Role.OPERATOR).open("part/of/a/page");
        script("live.setAttribute('hx-trigger', 'tick'); htmx.process(live)");
    }

    @Test
    void a_refresh_keeps_the_focus_and_open_details_and_ends_when_the_server_says_so() {
        find("summary").click();
        script("link.focus()");

        assertThat(tick()).isTrue();
        isActive = false;
        assertThat(tick()).isTrue();

        assertThat(find("#round").getText()).isEqualTo("3");
        assertThat(browser.driver().findElements(By.cssSelector("#live li")))
                .extracting(row -> row.getDomAttribute("id"))
                .containsExactly("new-3", "kept");
        assertThat(script("return document.activeElement.id")).isEqualTo("link");
        assertThat(find("details").getDomProperty("open")).isEqualTo("true");
        assertThat(tick()).isFalse();
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void nothing_is_asked_during_a_dialog_or_typing_or_in_a_hidden_tab() {
        find("[data-opens]").click();
        assertThat(tick()).isFalse();
        find("#why").sendKeys("never mind", Keys.ESCAPE);
        await().until(this::tick);

        find("#field").sendKeys("typed");
        assertThat(tick()).isFalse();
        assertThat(find("#staleness").getText()).contains("paused");
        find("#field").clear();
        assertThat(tick()).isTrue();
        assertThat(find("#staleness").getText()).isEmpty();

        script("Object.defineProperty(document, 'hidden', {value: true})");
        assertThat(tick()).isFalse();
    }

    @Test
    void a_page_says_when_its_figures_are_old(TestConsole console) {
        console.pass(Duration.ofDays(1));

        tick();

        assertThat(find("#staleness").getText()).contains("Not updated since", "session has ended");
        assertThat(find("#round").getText()).isEqualTo("1");
    }

    /** Returns whether the page sent a request, after it has handled the answer. */
    private boolean tick() {
        return Boolean.TRUE.equals(browser.driver().executeAsyncScript("""
            const done = arguments[0];
            let isSent = false;
            live.addEventListener('htmx:beforeSend', () => isSent = true, {once: true});
            live.addEventListener('htmx:afterRequest', () => setTimeout(done, 0, true), {once: true});
            htmx.trigger(live, 'tick');
            if (!isSent) done(false);"""));
    }

    private WebElement find(String selector) {
        return browser.driver().findElement(By.cssSelector(selector));
    }

    private @Nullable Object script(String code) {
        return browser.driver().executeScript(code);
    }

    private static Content html(String text) {
        return output -> output.writeContent(text);
    }
}
