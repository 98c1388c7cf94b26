package dev.tidings.console.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparingInt;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.Browser;
import dev.tidings.console.web.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.By;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;

/** Uses the console in Chromium, checks each page and dialog that it is shown, and notes the routes. */
final class Inspector {

    /** Makes each check leave pictures in {@code target/screenshots}, and replace those of the documentation. */
    private static final boolean TAKES_PICTURES = Boolean.getBoolean("tidings.screenshots");

    private static final String AXE = resource("/axe.min.js");

    private static final List<String> ALL_RULES =
            List.of("wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice");

    /** The rules whose outcome depends on colours or on the width. */
    private static final List<String> RULES_OF_STYLE = List.of(
            "color-contrast",
            "link-in-text-block",
            "target-size",
            "scrollable-region-focusable",
            "link-name",
            "button-name");

    /** The fonts of a bare Debian. They are wider than others, and make the checks the same on each machine. */
    private static final String BARE_FONTS = """
        document.documentElement.style.setProperty('--sans', '"DejaVu Sans", sans-serif');
        document.documentElement.style.setProperty('--mono', '"DejaVu Sans Mono", monospace');""";

    private static final String FAULTS = """
        const [runOnly, done] = arguments, page = document.documentElement, dialog = document.querySelector('dialog[open]');
        const tooWide = [page, dialog, ...document.querySelectorAll('.table')]
            .filter(box => box && box.scrollWidth > box.clientWidth)
            .map(box => `${box.nodeName} ${box.className} scrolls sideways: ${box.scrollWidth} px in ${box.clientWidth}`);
        axe.run(dialog ?? document, {preload: false, resultTypes: ['violations'], runOnly}).then(
            result => done(tooWide.concat(result.violations.flatMap(
                rule => rule.nodes.map(node => `${rule.id} at ${node.target}: ${node.failureSummary}`)))),
            failure => done([String(failure)]));""";

    private final Browser browser;
    private final List<Route> routes;
    private final Set<String> visited = new TreeSet<>();
    private final List<String> faults = new ArrayList<>();

    Inspector(Browser browser, List<Route> routes) {
        this.browser = browser;
        this.routes = routes;
        browser.driver()
                .manage()
                .timeouts()
                .scriptTimeout(Duration.ofSeconds(Long.getLong("tidings.patience.seconds", 120)));
    }

    Browser browser() {
        return browser;
    }

    Inspector open(String address) {
        browser.open(address);
        return this;
    }

    /** Waits until the page has this text. */
    Inspector sees(String text) {
        soon().untilAsserted(() -> assertThat((String) script("return document.querySelector('main').innerText"))
                .containsIgnoringCase(text));
        return this;
    }

    /** Checks the page, or its open dialog: wide and light, then narrow and dark. */
    Inspector check(String name) {
        return check(name, 200);
    }

    Inspector check(String name, int status) {
        soon().until(() ->
                isTrue("document.readyState === 'complete' && !document.querySelector('#sample-age.tone-warning')"));
        assertThat(script("return performance.getEntriesByType('navigation')[0].responseStatus"))
                .as("the status of %s", name)
                .isEqualTo((long) status);
        var address = requireNonNull(browser.driver().getCurrentUrl());
        if (!isTrue("window.axe")) script(AXE);
        if (TAKES_PICTURES) GuidePictures.replace(name, browser.screenshot(name + "-light"));
        script(BARE_FONTS);
        audit(name, ALL_RULES);
        if (TAKES_PICTURES) browser.dark(true).screenshot(name + "-dark");
        browser.size(360).dark(true);
        audit(name + ", narrow and dark", RULES_OF_STYLE);
        if (TAKES_PICTURES) browser.screenshot(name + "-narrow");
        script("document.documentElement.removeAttribute('style')");
        browser.size(1280).dark(false);
        // Chromium also logs the status of an error page.
        for (var complaint : browser.complaints())
            if (!(complaint.startsWith(address + " - ") && complaint.contains("status of " + status)))
                faults.add(name + ": " + complaint);
        if (status == 200) note("GET", address);
        return this;
    }

    private void audit(String name, List<String> rules) {
        for (var fault : (List<?>) requireNonNull(browser.driver().executeAsyncScript(FAULTS, rules)))
            faults.add(name + ": " + fault);
    }

    /** Clicks a link, or the button of a form that changes nothing. */
    Inspector follow(String selector) {
        return leaveBy(find(selector)::click);
    }

    /** Opens the dialog of a button, checks it, gives a reason, and confirms. */
    Inspector confirm(String name, String button, String why) {
        find(button).click();
        check(name + "-dialog");
        find("dialog[open] [name=why]").sendKeys(why);
        return submit("dialog[open] .primary");
    }

    /** Clicks the button of an action. */
    Inspector submit(String selector) {
        var button = find(selector);
        note("POST", (String) requireNonNull(script("return arguments[0].form.action", button)));
        return leaveBy(button::click);
    }

    /** Waits until the menu shows a count for this page. */
    Inspector seesCount(String page, String label) {
        soon().untilAsserted(() -> assertThat(
                        find(".menu-count[data-count=" + page + "]").getAccessibleName())
                .startsWith(label));
        note("GET", "/menu");
        return this;
    }

    /** Waits for the action that a page sends by itself. */
    Inspector seesAnswerOf(String action, String text) {
        sees(text);
        var sent = "performance.getEntriesByType('resource').some(each => each.name.endsWith('/" + action + "'))";
        soon().until(() -> isTrue(sent));
        note("POST", "/" + action);
        return this;
    }

    /** Clicks a link, and returns the text of the file that the browser saves in an empty directory. */
    String download(String selector, Path directory) throws IOException {
        browser.driver()
                .executeCdpCommand(
                        "Browser.setDownloadBehavior",
                        Map.of("behavior", "allow", "downloadPath", directory.toString()));
        var link = find(selector);
        note("GET", requireNonNull(link.getDomProperty("href")));
        link.click();
        var files = soon().until(
                        () -> List.of(requireNonNull(directory.toFile().list())),
                        names -> names.size() == 1 && !names.getFirst().matches("\\..*|.*\\.crdownload"));
        return Files.readString(directory.resolve(files.getFirst()));
    }

    /** Does something that loads another page, and waits for that page. */
    Inspector leaveBy(Runnable step) {
        script("window.isLeft = true");
        step.run();
        soon().until(() -> isTrue("!window.isLeft && document.readyState === 'complete'"));
        return this;
    }

    WebElement find(String selector) {
        return soon().until(() -> browser.driver().findElement(By.cssSelector(selector)), WebElement::isDisplayed);
    }

    boolean isTrue(String expression) {
        return Boolean.TRUE.equals(script("return !!(" + expression + ")"));
    }

    /** Fails if a check has found something, or the browser has complained, since the last call. */
    void assertNoFault() {
        var found = new ArrayList<>(faults);
        found.addAll(browser.complaints());
        faults.clear();
        assertThat(found).isEmpty();
    }

    /** Returns the routes of the pages that it has checked, and of the actions that it has sent. */
    Set<String> visited() {
        return visited;
    }

    private void note(String method, String address) {
        var path = URI.create(address).getPath().substring(1);
        routes.stream()
                .filter(route -> route.method().equals(method)
                        && path.matches(route.pattern().replaceAll("\\{[^}]*}", "[^/]+")))
                .min(comparingInt(route -> route.variables().size()))
                .ifPresent(route -> visited.add(route.toString()));
    }

    private @Nullable Object script(String code, Object... arguments) {
        return browser.driver().executeScript(code, arguments);
    }

    /** The driver fails while one page replaces another. */
    private static ConditionFactory soon() {
        return await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(WebDriverException.class);
    }

    private static String resource(String name) {
        try (var in = requireNonNull(Inspector.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
