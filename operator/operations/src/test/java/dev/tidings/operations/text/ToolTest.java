package dev.tidings.operations.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ToolTest {

    @Test
    void the_remedy_of_an_earlier_release_names_the_installed_tool() {
        assertThat(Tool.withOwnCommand("mails is paused. Run ./tidings subscriptions resume mails"))
                .isEqualTo("mails is paused. Run tidings subscriptions resume mails");
    }
}
