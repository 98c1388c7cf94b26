package dev.tidings.internal.background;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SpareCarriersTest {

    private static final String LIMIT = "jdk.virtualThreadScheduler.maxPoolSize";

    private final SpareCarriers carriers = new SpareCarriers();

    @AfterEach
    void restore() {
        carriers.takeBackAllBut(0);
        System.clearProperty(LIMIT);
    }

    @Test
    void their_number_grows_in_steps_up_to_a_bound() {
        assertThat(carriers.lendMore()).isTrue();
        assertThat(carriers.lent()).isEqualTo(2);

        for (int i = 0; i < 20; i++) carriers.lendMore();
        assertThat(carriers.lent()).isEqualTo(256);
    }

    @Test
    void none_is_lent_beyond_the_limit_of_the_jvm() {
        System.setProperty(LIMIT, "1");

        assertThat(carriers.lendMore()).isFalse();
        assertThat(carriers.lent()).isZero();
    }
}
