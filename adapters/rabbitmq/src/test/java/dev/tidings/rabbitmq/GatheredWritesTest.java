package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class GatheredWritesTest {

    private final ByteArrayOutputStream socket = new ByteArrayOutputStream();
    private final GatheredWrites writes = new GatheredWrites(socket);

    @Test
    void flushes_wait_for_the_release_and_later_ones_do_not() throws IOException {
        writes.gather();
        send(1);
        send(2);
        assertThat(socket.size()).isZero();

        writes.release();
        assertThat(socket.toByteArray()).containsExactly(1, 2);

        send(3);
        assertThat(socket.toByteArray()).containsExactly(1, 2, 3);
    }

    @Test
    void a_release_sends_although_another_thread_still_gathers() throws IOException {
        writes.gather();
        writes.gather();
        send(1);

        writes.release();

        assertThat(socket.toByteArray()).containsExactly(1);
    }

    private void send(int value) throws IOException {
        writes.write(value);
        writes.flush();
    }
}
