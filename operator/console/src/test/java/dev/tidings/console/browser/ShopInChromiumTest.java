package dev.tidings.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.TestConsole;
import dev.tidings.console.sample.Rows;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Route;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/**
 * Each page and each action in Chromium: no violation of the CSP or of axe's rules, no error of a script, no sideways
 * scrolling. The tests share one shop, so those that only look come first.
 */
@Tag("chromium")
@ExtendWith(TestConsole.Extension.class)
@TestMethodOrder(OrderAnnotation.class)
@Tag("release-browser")
class ShopInChromiumTest {

    private static Shop shop;
    private static Inspector person;

    @BeforeAll
    static void open(TestConsole console, @TempDir Path directory) {
        shop = new Shop(console, directory);
        shop.open();
        var browser = console.browser(Role.OPERATOR);
        browser.logIn(console.standalone().address(), console.standalone().loginLink("on-call", Role.OPERATOR));
        person = new Inspector(browser, console.standalone().routes());
    }

    @AfterEach
    void nothing_was_wrong() {
        person.assertNoFault();
    }

    @AfterAll
    static void close() throws SQLException {
        shop.close();
    }

    @Test
    @Order(1)
    void overview_flow_and_contracts_show_the_shop() {
        person.open("")
                .sees("Send or delete")
                .sees("handler-failed ConnectException")
                .check("overview");
        person.open("trends").sees("Running instances").check("trends");
        person.open("flow").sees("paused").seesCount("sagas", "Stuck sagas: 2").check("flow");
        person.follow("[data-queue='email.receipt.queue'] th a")
                .sees("order.confirmed")
                .check("queue");
        person.open("contracts").sees("order.confirmed").check("contracts");
        person.follow("[data-type='order.confirmed'] a").sees("sets the order").check("type");
    }

    @Test
    @Order(2)
    void failed_messages_have_their_lists_and_a_body_can_be_saved(@TempDir Path downloads) throws IOException {
        person.open("failed").sees("ConnectException").check("failed");
        person.open("failed/retries").sees("refused the connection").check("retries");
        person.open("failed/scheduled").sees("order.review.due").check("scheduled");
        person.open("failed/outbox").sees("no queue is bound").check("outbox");
        person.open(shop.letter("order.confirmed")).find("#failure summary").click();
        person.sees("at dev.tidings").check("letter");

        assertThat(person.download("#body a", downloads)).contains("order.confirmed");
    }

    @Test
    @Order(3)
    void the_search_box_leads_to_the_story_of_an_order() {
        person.open("message/find?text=471").sees("results").check("find");
        person.open("message").check("search");
        person.leaveBy(() -> press("/", "4712", Keys.ENTER))
                .sees("made it a dead letter")
                .check("message");

        assertThat(person.find(".stat:nth-child(2) .stat-value").getText())
                .as("the time that it took, without the week until the scheduled review")
                .doesNotContain(" d");
    }

    @Test
    @Order(4)
    void a_stuck_saga_shows_its_steps_and_its_state_can_be_saved(@TempDir Path downloads) throws IOException {
        person.open("sagas?status=all").sees("compensated").check("saga-list");
        person.open("sagas").sees("refused the refund").check("sagas");
        person.follow("#troubled tbody a").sees("stuck while undoing").check("saga");

        assertThat(person.download("#state a", downloads)).contains("overseas");
    }

    @Test
    @Order(5)
    void a_parked_stream_shows_its_events_and_a_long_one_can_be_saved(TestConsole console, @TempDir Path downloads)
            throws IOException {
        person.open("events").sees("order/4711").check("events");
        person.follow("#projections tbody a").sees("no account").check("projection");
        console.database().execute("""
            select order_service.event_append_one('order', '4716', -1, 'scan', 's', 'order.signed', 'x:1.0.0', now(), 'c',
                                                  null, '{"scan": "' || repeat('A', 3000) || '"}')""");
        person.open("events/stream?service=order_service&type=order&id=4716")
                .sees("has parked")
                .check("stream");

        assertThat(person.download("a[href^='events/data']", downloads)).hasSize(3012);
    }

    @Test
    @Order(6)
    void dead_letters_are_replayed_by_keyboard_alone_from_the_overview_on() {
        shop.addTemplate();
        person.open("").sees("Replay or discard");

        enter("[data-code=dead-letters] a:not([href*=welcome])");
        enter("a[href='" + shop.letter("order.confirmed") + "']");
        tabTo("[data-opens=replay]");
        press(Keys.SPACE);
        assertThat(person.isTrue("document.activeElement.matches('#replay [name=why]')"))
                .isTrue();
        press(Keys.ESCAPE);
        assertThat(person.isTrue("document.activeElement.matches('[data-opens=replay]')"))
                .isTrue();
        press(Keys.ENTER);
        person.leaveBy(() -> press("added the template", Keys.ENTER)).sees("Replayed");

        shop.awaitRows("email_service.operator_audit where why = 'added the template'", 1);
        shop.awaitRows("email_service.message_history where event = 'HANDLED'", 1);
    }

    @Test
    void a_dead_letter_is_replayed_edited_or_discarded() {
        shop.addTemplate();
        person.open(shop.letter("order.confirmed"))
                .confirm("replay", "[data-opens=replay]", "deployed the template")
                .sees("Replayed");

        person.open(shop.letter("order.confirmed")).follow("#edit").check("edit");
        person.find("textarea").sendKeys("}");
        person.submit("#edit-form .primary").sees("Nothing was changed").check("edit-refused", 400);
        person.find("textarea").sendKeys(Keys.BACK_SPACE, " ");
        person.submit("#edit-form .primary").sees("Replayed");

        person.open(shop.letter("user.created"))
                .confirm("discard", "[data-opens=discard]", "a test account")
                .sees("Discarded");
        person.open("failed/discarded").sees("a test account").check("discarded");
    }

    @Test
    void a_retry_is_made_due_or_cancelled() {
        person.open("failed/retries")
                .submit("tbody tr:last-child form[id^=now] button")
                .sees("Due now");
        person.confirm("cancel-retry", "tbody tr:first-child [data-opens^=cancel]", "sent by hand")
                .sees("1 message");

        shop.awaitRows("email_service.operator_audit where what in ('retries now', 'retries cancel')", 2);
    }

    @Test
    void a_given_up_message_is_deleted_or_sent_again() {
        person.open("failed/outbox")
                .confirm("delete", "tbody [data-opens^=delete]", "posted by hand")
                .sees("Deleted");
        person.submit("tbody form[id^=send] button");

        shop.awaitRows("payment_service.operator_audit where what in ('outbox delete', 'outbox send')", 2);
    }

    @Test
    void a_bulk_replay_that_fails_again_stops_and_is_continued_and_cancelled() {
        person.open("failed?queue=email.welcome.queue")
                .find("tbody [type=checkbox]")
                .click();
        person.sees("Chosen").check("chosen");
        person.follow("#causes a[href*=replay]")
                .seesAnswerOf("activity/new", "dead letters?")
                .check("question");
        person.find("[name=why]").sendKeys("the mail server is back");
        person.submit("#start-form .primary").sees("The job has stopped").check("job");

        person.confirm("continue", "[data-opens=continue]", "restarted the mail server");
        shop.awaitRows("email_service.operator_job where state = 'STOPPED' and failed > 10", 1);
        person.browser().driver().navigate().refresh();
        person.confirm("cancel-job", "[data-opens=cancel]", "it still fails").sees("The job was cancelled");

        person.open("activity").sees("it still fails").check("activity");
    }

    @Test
    void sagas_are_resumed_skipped_retried_and_cancelled(TestConsole console) {
        person.open(shop.saga(4714)).confirm("resume", "[data-opens=resume]", "the bank is back");
        person.open(shop.saga(4717))
                .confirm("skip", "[data-opens=skip]", "refunded by hand")
                .sees("compensated");
        person.open(shop.saga(4720)).check("saga-running").confirm("retry", "[data-opens=retry]", "no reply");
        person.open(shop.saga(4721)).confirm("cancel-saga", "[data-opens=cancel]", "the customer called");

        shop.awaitRows("order_service.operator_audit where what like 'saga %'", 4);

        console.database().execute("""
            insert into order_service.saga (id, name, version, key, status, state, progress, correlation_id)
            values (uuidv7(), 'return', 1, '4730', 'STUCK', '{}', '{"steps": []}', 'c')""");
        person.open("sagas?status=stuck&name=return").follow(".saga-all").check("resume-all");
        person.find("#resume [name=why]").sendKeys("the bank is back");
        person.submit("#resume .primary").sees("Asked 1 saga");
    }

    @Test
    void parked_streams_are_retried() {
        person.open("events/projection?service=order_service&name=revenue")
                .confirm("retry-streams", "[data-opens=retry-all]", "added the account")
                .sees("2 streams");
    }

    @Test
    void leftovers_are_removed(TestConsole console) {
        console.database().execute("""
            insert into inventory_service.service_queue values ('urn:left', 'a.foreign', null, true, now() - interval '1 day'),
                ('urn:left', 'a.gone', null, true, now() - interval '1 day'), ('urn:left', 'a.kept', null, true, now());
            insert into inventory_service.service_binding values ('urn:left', 'a.kept', 'new', '', '', now()),
                ('urn:left', 'a.kept', 'old', '', '', now() - interval '1 day')""");
        var page = "flow/leftovers?service=inventory_service";

        person.open(page)
                .check("leftovers")
                .confirm("forget", "[data-opens=leftover-1-forget]", "not ours")
                .sees("Forgot the queue");
        person.open(page)
                .confirm("remove", "[data-opens=leftover-1-end]", "replaced")
                .sees("Removed: a.gone");
        person.open(page)
                .confirm("unbind", "[data-opens=leftover-1-end]", "obsolete")
                .sees("Unbound from a.kept");
    }

    @Test
    void a_queue_is_paused_resumed_and_retired(TestConsole console) {
        new Rows(console, "inventory_service").consumes("inventory.former.queue", "order.placed");

        person.open("flow/queue?service=payment_service&queue=payment.commands.queue")
                .confirm("pause", "[data-opens=pause]", "moving the database")
                .sees("until an operator resumes it")
                .check("paused")
                .confirm("resume-queue", "[data-opens=resume]", "moved")
                .sees("Resumed");
        person.open("flow/queue?service=inventory_service&queue=inventory.former.queue")
                .confirm("retire", "[data-opens=retire]", "replaced")
                .sees("Retired the queue");
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void a_viewer_sees_no_body_and_logs_out(TestConsole console) {
        person.assertNoFault();
        console.browser(Role.VIEWER);

        person.open(shop.letter("user.created"))
                .sees("only the roles reader and operator")
                .check("letter-of-viewer");
        person.submit(".account button").sees("Log in").check("logged-out", 401);
    }

    /** Needs the other tests of this class to run before it. */
    @Test
    @Order(Integer.MAX_VALUE)
    void each_page_and_each_action_has_been_in_the_browser(TestConsole console) {
        var routes = console.standalone().routes().stream()
                .filter(route -> route.api() == null && !AuditInChromiumTest.covers(route));

        assertThat(person.visited()).containsAll(routes.map(Route::toString).toList());
    }

    private static void enter(String link) {
        tabTo(link);
        person.leaveBy(() -> press(Keys.ENTER));
    }

    /** Each stop on the way must show that it has the focus. */
    private static void tabTo(String selector) {
        for (int stops = 0; !person.isTrue("document.activeElement.matches(`" + selector + "`)"); stops++) {
            assertThat(stops).as("stops before %s", selector).isLessThan(100);
            press(Keys.TAB);
            if (person.isTrue("document.activeElement.matches('.skip')")) press(Keys.ENTER, Keys.TAB);
            assertThat(person.isTrue("getComputedStyle(document.activeElement).outlineStyle !== 'none'"))
                    .isTrue();
        }
    }

    private static void press(CharSequence... keys) {
        new Actions(person.browser().driver()).sendKeys(keys).perform();
    }
}
