package dev.tidings.postgres.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LockWaitTest {

    private final LockWait wait = new LockWait();

    @Test
    void the_timeout_doubles_up_to_200_ms() {
        assertThat(wait.millis()).isEqualTo(50);
        for (int expected : new int[] {100, 200, 200}) {
            wait.wasTooShort();
            assertThat(wait.millis()).isEqualTo(expected);
        }
    }

    @Test
    void a_timeout_is_followed_by_a_pause() {
        assertThat(wait.isOver()).isTrue();

        wait.wasTooShort();

        assertThat(wait.isOver()).isFalse();
    }

    @Test
    void a_success_resets_the_timeout() {
        wait.wasTooShort();

        wait.sufficed();

        assertThat(wait.millis()).isEqualTo(50);
    }
}
