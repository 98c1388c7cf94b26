package dev.tidings.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TraceParentTest {

    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String SPAN = "00f067aa0ba902b7";

    @Test
    void a_header_needs_each_of_its_dashes() {
        assertThat(TraceParent.read("00-" + TRACE + "-" + SPAN + "-01", null).isValid())
                .isTrue();
        assertThat(TraceParent.read("00-" + TRACE + "-" + SPAN + "f01", null).isValid())
                .isFalse();
        assertThat(TraceParent.read("00-" + TRACE + "f" + SPAN + "-01", null).isValid())
                .isFalse();
    }

    @Test
    void a_later_version_can_be_sampled() {
        assertThat(TraceParent.isSampled("01-" + TRACE + "-" + SPAN + "-01-more"))
                .isTrue();
        assertThat(TraceParent.isSampled("01-" + TRACE + "-" + SPAN + "-00-more"))
                .isFalse();
    }
}
