package dev.tidings.console.failed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.TestConsole;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
class HiddenCharactersTest {
    private static final String REVERSAL = Character.toString(0x202e);

    @Test
    void a_reversal_is_shown_as_an_escape_and_keeps_its_value(TestConsole console) {
        var body = "{\"name\":\"a" + REVERSAL + "b\",\"n\":1}";
        var rows = new FailedRows(console).dead(body).set("type = ?, detail = ?", "t" + REVERSAL, REVERSAL);
        var operator = console.operator();

        for (var address : List.of("failed", "failed/orders/1", "failed/orders/1/edit"))
            assertThat(operator.get(address).ok().text()).as(address).contains("\\u202e");
        assertThat(operator.page("failed").text()).doesNotContain(REVERSAL);
        assertThat(operator.page("failed/orders/1").text()).doesNotContain(REVERSAL);
        assertThat(operator.page("failed?type=t%E2%80%AE")
                        .select("input[name=type]")
                        .val())
                .isEqualTo("t" + REVERSAL);
        var api = operator.get("api/v1/dead-letters").ok();
        assertThat(api.text()).doesNotContain(REVERSAL);
        assertThat(api.json().findValue("type").asString()).isEqualTo("t" + REVERSAL);

        var form = operator.page("failed/orders/1/edit").expectFirst("#edit-form");
        operator.submit(form, "body", form.select("textarea").val().replace(":1", ":2"))
                .ok();
        assertThat(rows.edited()).containsExactly(body.replace(":1", ":2"));
    }
}
