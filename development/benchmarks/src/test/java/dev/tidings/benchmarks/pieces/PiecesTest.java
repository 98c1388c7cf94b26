package dev.tidings.benchmarks.pieces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

/** Checks that the measured pieces do their work. */
class PiecesTest {

    @Test
    void the_sample_has_1024_bytes_and_decodes_unchanged() {
        var codec = new Codec();

        assertThat(codec.encode().body()).hasSize(1024);
        assertThat(codec.decode().data()).isEqualTo(Sample.event());
    }

    @Test
    void an_event_is_published() {
        var publishing = new Publishing();
        publishing.start();
        try {
            assertThat(publishing.publish().data()).isEqualTo(Sample.event());
        } finally {
            publishing.close();
        }
    }

    @Test
    void every_delivery_is_acked() {
        var consuming = new Consuming();
        consuming.start();
        try {
            assertThatCode(consuming::deliver).doesNotThrowAnyException();
        } finally {
            consuming.close();
        }
    }
}
