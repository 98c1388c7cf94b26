package dev.tidings.internal.consumer.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SubjectOrderTest {

    private final List<String> handedOver = new ArrayList<>();
    private final List<Named> messages = new ArrayList<>();
    private final SubjectOrder<Named> order =
            new SubjectOrder<>(Named::subject, Named::isOpen, message -> handedOver.add(message.name));

    @Test
    void messages_of_a_subject_come_one_by_one() {
        submit("a 1", "b 1", "a 2", "a 3");
        assertThat(handedOver).containsExactly("a 1", "b 1");

        order.ended(messages.get(0));
        assertThat(handedOver).containsExactly("a 1", "b 1", "a 2");

        order.ended(messages.get(2));
        assertThat(handedOver).containsExactly("a 1", "b 1", "a 2", "a 3");
    }

    @Test
    void a_message_without_a_subject_never_waits() {
        submit("none", "none", "none");

        assertThat(handedOver).hasSize(3);
        messages.forEach(order::ended);
        assertThat(handedOver).hasSize(3);
    }

    @Test
    void a_message_of_a_free_subject_comes_at_once() {
        submit("a 1");
        order.ended(messages.getFirst());

        submit("a 2");

        assertThat(handedOver).containsExactly("a 1", "a 2");
    }

    @Test
    void an_unsettled_message_blocks_its_subject_until_redelivery() {
        submit("a 1", "a 2");
        order.left(messages.getFirst());
        submit("a 3", "b 1");
        assertThat(handedOver).containsExactly("a 1", "b 1");

        messages.subList(0, 3).forEach(Named::close); // with their connection
        submit("a 1", "a 2");
        List.of(1, 2, 4, 5).forEach(each -> order.ended(messages.get(each))); // a worker drops a closed message
        submit("a 3");

        assertThat(handedOver).containsExactly("a 1", "b 1", "a 2", "a 3", "a 1", "a 2", "a 3");
    }

    @Test
    void a_redelivered_message_waits_for_its_running_attempt() {
        submit("a 1");
        messages.getFirst().close();

        submit("a 1");
        assertThat(handedOver).containsExactly("a 1");
        order.ended(messages.getFirst());

        assertThat(handedOver).containsExactly("a 1", "a 1");
    }

    @Test
    void an_ended_message_does_not_block_its_subject() {
        submit("a 1");
        order.ended(messages.getFirst());
        order.left(messages.getFirst());

        submit("a 2");

        assertThat(handedOver).containsExactly("a 1", "a 2");
    }

    private void submit(String... names) {
        for (var name : names) {
            var message = new Named(name);
            messages.add(message);
            order.submit(message);
        }
    }

    private static final class Named {

        private final String name;
        private boolean open = true;

        Named(String name) {
            this.name = name;
        }

        @Nullable
        String subject() {
            return name.contains(" ") ? name.substring(0, 1) : null;
        }

        boolean isOpen() {
            return open;
        }

        void close() {
            open = false;
        }
    }
}
