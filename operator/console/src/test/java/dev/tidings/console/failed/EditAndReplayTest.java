package dev.tidings.console.failed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.console.Reply;
import dev.tidings.console.TestConsole;
import dev.tidings.spi.PersonalCipher;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
@Tag("faults")
class EditAndReplayTest {

    private static final String EDIT = "failed/orders/1/edit";

    @EventType("mail.requested")
    record MailRequested(String address) {}

    @Test
    void of_two_concurrent_editors_one_gets_409_and_keeps_the_text(TestConsole console) throws Exception {
        var rows = new FailedRows(console).dead("{\"a\":1}");
        var operator = console.operator();
        var form = operator.page(EDIT).expectFirst("#edit-form");
        var texts = List.of("{\"a\":\"first\"}", "{\"a\":\"second\"}");

        List<Reply> replies;
        try (var editors = Executors.newVirtualThreadPerTaskExecutor();
                var gate = console.database().dataSource().getConnection();
                var lock = gate.createStatement()) {
            // Both have read the same version before either may write.
            gate.setAutoCommit(false);
            lock.execute("select from orders.unhandled for update");
            var one = editors.submit(() -> operator.submit(form, "body", texts.get(0)));
            var other = editors.submit(() -> operator.submit(form, "body", texts.get(1)));
            await().until(() -> console.database()
                            .count(
                                    "select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
                    == 2);
            gate.commit();
            replies = List.of(one.get(), other.get());
        }

        assertThat(replies).extracting(Reply::status).containsExactlyInAnyOrder(200, 409);
        int loser = replies.get(0).status() == 409 ? 0 : 1;
        assertThat(replies.get(loser).html().select("textarea").text()).isEqualTo(texts.get(loser));
        assertThat(rows.edited()).containsExactly(texts.get(1 - loser));
        assertThat(rows.audit())
                .singleElement()
                .asString()
                .matches(
                        "\\Qoperator | dlq replay | number 1, queue mails, message \\E\\S{36}\\Q, with an edited body |  | 1");
    }

    @Test
    void a_letter_that_was_replayed_and_failed_again_has_another_version(TestConsole console) {
        var sent = new CopyOnWriteArrayList<String>();
        var subscription = Subscription.of("mails")
                .on(MailRequested.class, (message, tx) -> {
                    if (!message.data().address().contains("@")) throw new IllegalStateException("no address");
                    sent.add(message.data().address());
                })
                .deadLetterOn(IllegalStateException.class);
        var tidings = console.run("orders", builder -> builder.subscribe(subscription));
        var rows = new FailedRows(console);
        tidings.inTransaction(tx -> tx.publish(new MailRequested("ada")));
        await().until(() -> rows.states().equals(List.of("DEAD")));
        var operator = console.operator();
        var letter = operator.page("failed/orders/1");
        var form = operator.page(EDIT).expectFirst("#edit-form");
        var corrected = text(form).replace("\"ada\"", "\"ada@example.org\"");

        operator.submit(form, "body", text(form).replace("\"ada\"", "\"still wrong\""))
                .ok();
        await().until(() -> rows.states().equals(List.of("DEAD")));
        var late = operator.submit(form, "body", corrected);

        assertThat(late.status()).isEqualTo(409);
        assertThat(late.html().select("#body").text()).contains("still wrong");
        assertThat(operator.submit(letter.expectFirst("#replay-form")).status()).isEqualTo(409);
        assertThat(operator.submit(letter.expectFirst("#discard-form"), "why", "old")
                        .status())
                .isEqualTo(409);
        assertThat(rows.audit()).hasSize(1);

        operator.submit(late.html().expectFirst("#edit-form")).ok();
        await().until(() -> rows.states().isEmpty());
        assertThat(sent).containsExactly("ada@example.org");
        assertThat(operator.submit(form, "body", corrected).status()).isEqualTo(409);
    }

    @Test
    void the_form_keeps_a_mark_a_leading_line_and_line_ends_and_an_unchanged_text_is_no_edit(TestConsole console) {
        var stored = "\uFEFF\n{\"z\": 1.50,\r\n \"a\": \"</textarea>&amp;OLD\"}\n";
        var rows = new FailedRows(console).dead(stored).dead(stored);
        var operator = console.operator();
        var page = operator.get(EDIT);
        var typed = "\r\n{\"z\": 1.50,\r\n \"a\": \"</textarea>&amp;OLD\"}\r\n";
        assertThat(page.text()).contains(">\n\n{");

        operator.submit(page.html().expectFirst("#edit-form"), "body", typed.replace("OLD", "NEW"))
                .ok();
        var unchanged = operator.post("failed/orders/2/edit", "version", 0, "body", typed);

        assertThat(unchanged.notice()).contains("The text was unchanged");
        assertThat(rows.states()).containsExactly("RETRY", "RETRY");
        assertThat(rows.edited()).containsExactly(stored.replace("OLD", "NEW"));
    }

    @Test
    void a_refused_text_changes_nothing_and_stays_in_the_editor(TestConsole console) {
        var encrypted = PersonalCipher.MARK + "AQ" + "A".repeat(62);
        var rows = new FailedRows(console).dead("{\"mail\":\"" + encrypted + "\",\"n\":1}");
        var operator = console.operator();
        var form = operator.page(EDIT).expectFirst("#edit-form");

        var plain = operator.submit(form, "body", "{\"mail\":\"ada@example.org\",\"n\":1}", "why", "typo");
        var broken = operator.submit(form, "body", "{");

        assertThat(List.of(plain.status(), broken.status())).containsOnly(400);
        assertThat(plain.html().select("[role=alert]").text()).contains("\"mail\" is personal data");
        assertThat(text(plain.html())).contains("ada@example.org");
        assertThat(plain.html().select("#edit-form [name=why]").val()).isEqualTo("typo");
        assertThat(broken.html().select("[role=alert]").text()).contains("not JSON, line 1");
        assertThat(rows.states()).containsExactly("DEAD");
        assertThat(rows.audit()).isEmpty();
    }

    @Test
    void the_api_needs_the_version_and_the_body_as_text(TestConsole console) {
        var rows = new FailedRows(console).dead("{\"a\":1}").set("claim = 4");
        var operator = console.operator();
        var replay = "api/v1/dead-letters/orders/1/replay";
        long version =
                operator.json("api/v1/dead-letters/orders/1").path("version").asLong();
        var edit = "{\"version\": " + version + ", \"body\": \"{\\\"a\\\": 2.0}\"}";

        assertThat(operator.postJson(replay, "{}").status()).isEqualTo(400);
        assertThat(operator.postJson(replay, "{\"version\": 4, \"body\": {\"a\": 2}}")
                        .status())
                .isEqualTo(400);
        assertThat(operator.postJson(replay, "{\"version\": 3}").status()).isEqualTo(409);
        assertThat(operator.postJson(replay, edit).ok().json()).hasToString("{\"replayed\":1,\"edited\":true}");
        assertThat(operator.postJson(replay, edit).status()).isEqualTo(409);
        assertThat(rows.edited()).containsExactly("{\"a\": 2.0}");
    }

    private static String text(Element parent) {
        return parent.expectFirst("textarea").text();
    }
}
