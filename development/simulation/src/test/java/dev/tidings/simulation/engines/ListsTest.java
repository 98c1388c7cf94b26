package dev.tidings.simulation.engines;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Backoff;
import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.MessageInterceptor;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.DoorOpened;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A handler that takes a list. The first message keeps it busy until the others have arrived. */
class ListsTest {
    private final Stage stage = new Stage();
    private final List<List<Integer>> lists = new ArrayList<>();
    private final List<Message<DoorOpened>> published = new ArrayList<>();
    private Set<Integer> broken = Set.of();

    @Test
    void fifty_waiting_messages_come_in_one_call_and_share_their_inbox_statement() {
        start(same -> same, builder -> {});
        publish(60);

        assertThat(lists).extracting(List::size).containsExactly(1, 50, 10);
        assertThat(stage.opened()).extracting(DoorOpened::time).hasSize(61).isSorted();
        assertThat(stage.called("Inbox.add")).hasSize(3);
    }

    @Test
    void a_failed_list_is_halved_and_only_the_culprit_uses_an_attempt() {
        broken = Set.of(3);
        start(same -> same, builder -> {});
        publish(8);

        assertThat(lists)
                .hasToString(
                        "[[0], [1, 2, 3, 4, 5, 6, 7, 8], [1, 2, 3, 4], [1, 2], [3, 4], [3], [4], [5, 6, 7, 8], [3]]");
        assertThat(stage.opened()).extracting(DoorOpened::time).containsExactly(0, 1, 2, 4, 5, 6, 7, 8);
        assertThat(stage.deadLetters()).hasSize(1);
    }

    @Test
    void each_message_is_parked_if_all_fail() {
        broken = Set.of(1, 2, 3, 4, 5);
        start(same -> same, builder -> {});
        publish(5);

        assertThat(stage.opened()).hasSize(1);
        assertThat(stage.deadLetters()).hasSize(5);
    }

    @Test
    void a_duplicate_is_in_no_list() {
        start(same -> same, builder -> {});
        var copied = PublishOptions.none().id("copied").time(stage.time());
        stage.publish(new BellPressed("door", 7), copied);
        stage.publish(new BellPressed("door", 7), copied);
        publish(2);

        assertThat(lists).hasToString("[[0], [7, 1, 2]]");
    }

    @Test
    void an_ordered_list_has_one_message_of_each_subject() {
        start(Subscription::ordered, builder -> {});
        stage.publish(new BellPressed("door1", 7));
        publish(2);

        assertThat(lists).hasToString("[[0], [7, 2], [1]]");
    }

    @Test
    void a_list_is_not_the_cause_of_what_its_handler_publishes() {
        start(same -> same, builder -> {});
        publish(2);

        assertThat(published).extracting(each -> each.causationId() != null).containsExactly(true, false, false);
    }

    @Test
    void a_list_has_one_tenant_and_passes_it_on() {
        start(same -> same, builder -> builder.propagate("tenant"));
        for (int time = 1; time <= 4; time++)
            stage.publish(
                    new BellPressed("door", time),
                    PublishOptions.none().extension("tenant", time % 2 == 1 ? "a" : "b"));
        publish(0);

        assertThat(lists).hasToString("[[0], [1, 3], [2, 4]]");
        assertThat(published.subList(1, 5))
                .extracting(each -> each.extensions().get("tenant"))
                .containsExactly("a", "a", "b", "b");
    }

    @Test
    void a_list_has_no_more_messages_than_the_rate_allows_in_a_second() {
        start(subscription -> subscription.maxPerSecond(5), builder -> {});

        publish(60);

        assertThat(lists).extracting(List::size).allMatch(size -> size <= 5);
    }

    @Test
    void no_message_passes_an_interceptor_unseen() {
        var guard = new MessageInterceptor() {
            @Override
            public void handling(Message<?> message, Next next) throws Exception {
                if (!"door2".equals(message.subject())) next.run();
            }
        };
        start(same -> same, builder -> builder.interceptor(guard));
        publish(3);

        assertThat(stage.opened()).extracting(DoorOpened::time).containsExactly(0, 1, 3);
    }

    @Test
    void no_message_passes_a_wrapper_unseen() {
        start(subscription -> subscription.around(ListsTest::withoutSecondDoor), builder -> {});
        publish(3);

        assertThat(lists).hasToString("[[0], [1], [3]]");
    }

    private static <T> MessageHandler<T> withoutSecondDoor(MessageHandler<T> handler) {
        return (message, tx) -> {
            if (!"door2".equals(message.subject())) handler.on(message, tx);
        };
    }

    @Test
    void a_list_ends_before_a_message_for_another_handler() {
        start(
                subscription -> subscription.batched(9).on(Stage.Open.class, (message, tx) -> lists.add(List.of())),
                builder -> {});
        stage.publish(new BellPressed("door", 7), new BellPressed("door", 8));
        stage.send(new Stage.Open("door"));
        publish(2);

        assertThat(lists).hasToString("[[0], [7, 8], [], [1, 2]]");
    }

    @Test
    void a_handler_of_single_messages_joins_no_batch_unasked() {
        var single = Subscription.of(Stage.QUEUE).on(Stage.Open.class, (message, tx) -> {});

        assertThatThrownBy(() -> start(subscription -> subscription.batched(9).and(single), builder -> {}))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("Give them a queue each");
    }

    @Test
    void a_message_that_joins_no_batch_counts_once_against_the_rate() {
        var tenants = new MessageInterceptor() {
            @Override
            public void handling(Message<?> message, Next next) throws Exception {
                next.run();
            }
        };
        start(
                subscription -> subscription.maxPerSecond(5),
                builder -> builder.propagate("tenant").interceptor(tenants));
        for (int time = 1; time <= 50; time++)
            stage.publish(new BellPressed("door", time), PublishOptions.none().extension("tenant", "t" + time));
        stage.passes(ofSeconds(12));

        assertThat(lists).hasSize(51);
    }

    @Test
    void a_merge_with_mere_settings_keeps_the_limit_of_a_list() {
        var settings = Subscription.of(Stage.QUEUE).ordered();
        start(subscription -> subscription.batched(10).and(settings), builder -> {});
        publish(20);

        assertThat(lists).extracting(List::size).containsExactly(1, 10, 10);
    }

    private void start(UnaryOperator<Subscription> settings, Consumer<Tidings.Builder> further) {
        stage.start(
                "one",
                instance -> settings.apply(Subscription.of(Stage.QUEUE)
                        .concurrency(1)
                        .retry(Backoff.none())
                        .onBatch(BellPressed.class, (messages, tx) -> {
                            lists.add(messages.stream()
                                    .map(each -> each.data().time())
                                    .toList());
                            if (lists.size() == 1) instance.waits(ofSeconds(1));
                            for (var each : messages) open(each.data(), tx);
                        })),
                further);
        stage.publish(new BellPressed("first", 0));
        stage.until(() -> lists.size() == 1);
    }

    private void open(BellPressed bell, Transaction tx) {
        published.add(tx.publish(new DoorOpened(bell.door(), bell.time())));
        if (broken.contains(bell.time())) throw new IllegalStateException("the bell is broken");
    }

    private void publish(int count) {
        for (int time = 1; time <= count; time++) stage.publish(new BellPressed("door" + time, time));
        stage.passes(ofSeconds(5));
    }
}
