package dev.tidings.console.failed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.TestConsole;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

@ExtendWith(TestConsole.Extension.class)
class EditedIdentityTest {

    private static final String EDIT = "failed/orders/1/edit";
    private static final String BODY = """
        {"specversion":"1.0","id":"m1","source":"/users","time":"2026-01-31T12:00:00Z","subject":"user-1",
         "data":{"id":"inner"}}""";

    @ParameterizedTest
    @CsvSource({"id, m1, m2", "source, /users, /others", "time, 12:00, 13:00", "subject, user-1, user-2"})
    void an_edit_of_the_identity_is_refused_at_once(String name, String old, String edited, TestConsole console) {
        var rows = new FailedRows(console).dead(BODY).set("message_id = 'm1', blocks = true");
        var text = BODY.replace(old, edited);

        var page = console.operator().post(EDIT, "version", 0, "body", text);
        var api = console.operator()
                .postJson(
                        "api/v1/dead-letters/orders/1/replay",
                        JsonMapper.shared().writeValueAsString(Map.of("version", 0, "body", text)));

        assertThat(List.of(page, api)).allSatisfy(reply -> {
            assertThat(reply.status()).isEqualTo(400);
            assertThat(reply.text()).contains("cannot change the " + name);
        });
        assertThat(rows.states()).containsExactly("DEAD");
    }

    @Test
    void the_data_the_spelling_of_the_time_and_a_subject_without_an_order_may_change(TestConsole console) {
        var rows = new FailedRows(console).dead(BODY).set("message_id = 'm1'");
        var text = BODY.replace("inner", "other").replace("user-1", "user-2").replace("12:00:00Z", "13:00:00+01:00");

        console.operator().post(EDIT, "version", 0, "body", text).ok();

        assertThat(rows.edited()).containsExactly(text);
    }
}
