package dev.tidings.internal.handler;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.ReplyType;
import dev.tidings.internal.publish.NoTransaction;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.store.Answers;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AnswerCommandTest {

    @CommandType("room.book")
    record Book(int nights) implements Command<Booked> {}

    @ReplyType("room.booked")
    record Booked(int number) {}

    private static final Connection CONNECTION = (Connection) Proxy.newProxyInstance(
            AnswerCommandTest.class.getClassLoader(), new Class<?>[] {Connection.class}, (self, method, arguments) -> {
                throw new UnsupportedOperationException("there is no database here");
            });

    private final Kept kept = new Kept();
    private final List<Integer> handled = new ArrayList<>();
    private final List<Integer> intended = new ArrayList<>();

    @Test
    void a_repeated_command_is_only_answered_again() throws Exception {
        comes(1, at(false, 0));
        comes(2, at(false, 0));

        assertThat(handled).containsExactly(1);
        assertThat(kept.replies).containsExactly(new Booked(1), new Booked(1));
    }

    @Test
    void a_command_is_undone_once_in_each_round() throws Exception {
        comes(1, at(false, 0));
        comes(2, at(true, 0));
        comes(3, at(true, 0));
        comes(4, at(true, 1));
        comes(5, at(true, 0));
        comes(6, at(false, 0));

        assertThat(handled).containsExactly(1, 2, 4);
        assertThat(kept.replies)
                .containsExactly(new Booked(1), new Booked(2), new Booked(2), new Booked(4), new Booked(4));
    }

    @Test
    void a_repeated_compensation_of_a_later_round_is_only_answered_again() throws Exception {
        comes(1, at(false, 0));
        comes(2, at(true, 1));
        comes(3, at(true, 1));

        assertThat(handled).containsExactly(1, 2);
    }

    @Test
    void a_command_after_its_compensation_is_ignored() throws Exception {
        comes(1, at(true, 0));
        comes(2, at(true, 0));
        comes(3, at(false, 0));

        assertThat(handled).isEmpty();
        assertThat(kept.replies).containsExactly(new NothingToUndo(), new NothingToUndo());
    }

    @Test
    void a_command_that_began_is_undone() throws Exception {
        intends(1, at(false, 0));

        comes(2, at(true, 0));

        assertThat(handled).containsExactly(2);
    }

    @Test
    void a_command_that_began_is_undone_in_each_round() throws Exception {
        intends(1, at(false, 0));

        comes(2, at(true, 0));
        comes(3, at(true, 1));

        assertThat(handled).containsExactly(2, 3);
    }

    @Test
    void a_command_without_a_saga_is_never_answered() throws Exception {
        intends(1, null);
        intends(2, null);
        comes(3, null);
        comes(4, null);

        assertThat(intended).containsExactly(1, 2);
        assertThat(handled).containsExactly(3, 4);
        assertThat(kept.replies).isEmpty();
    }

    @Test
    void an_intent_runs_once_for_each_step() throws Exception {
        intends(1, at(false, 0));
        intends(2, at(false, 0));

        assertThat(intended).containsExactly(1);
    }

    @Test
    void an_intent_is_skipped_after_command_or_compensation() throws Exception {
        comes(1, at(false, 0));
        intends(2, at(false, 0));
        kept.entry = Answers.Entry.EMPTY;
        comes(3, at(true, 0));
        intends(4, at(false, 0));

        assertThat(intended).isEmpty();
    }

    @Test
    void a_compensation_that_comes_first_has_no_intent() throws Exception {
        intends(1, at(true, 0));
        comes(1, at(true, 0));

        assertThat(intended).isEmpty();
        assertThat(handled).isEmpty();
        assertThat(kept.replies).containsExactly(new NothingToUndo());
    }

    @Test
    void a_compensation_runs_its_intent_in_each_round() throws Exception {
        comes(1, at(false, 0));
        intends(2, at(true, 0));
        comes(2, at(true, 0));
        intends(3, at(true, 0));
        intends(4, at(true, 1));

        assertThat(intended).containsExactly(2, 4);
    }

    private void comes(int number, @Nullable ReturnAddress address) throws Exception {
        Answering.of(
                        Book.class,
                        (message, tx) -> {
                            handled.add(message.data().nights());
                            return new Booked(message.data().nights());
                        },
                        kept,
                        kept)
                .on(message(number, address), kept);
    }

    private void intends(int number, @Nullable ReturnAddress address) throws Exception {
        new KeepIntent<Book>((message, tx) -> intended.add(message.data().nights()), kept)
                .on(message(number, address), kept);
    }

    private static Message<Book> message(int number, @Nullable ReturnAddress address) {
        Map<String, String> extensions =
                address == null ? Map.of() : address.onto(PublishOptions.none()).extensions();
        return Message.builder("m" + number, URI.create("urn:test"), "room.book", new Book(number))
                .correlationId("c")
                .extensions(extensions)
                .build();
    }

    private static ReturnAddress at(boolean undoes, int round) {
        return new ReturnAddress("saga.trip.1.replies", "saga", "room", 1, undoes, round);
    }

    /** Keeps one entry and the replies in memory. */
    private static final class Kept extends NoTransaction implements Answers, MessageFormat {

        private final List<Record> replies = new ArrayList<>();
        private final Map<String, Record> texts = new HashMap<>();
        private Entry entry = Entry.EMPTY;

        @Override
        public Entry open(Connection transaction, String saga, String step) {
            return entry;
        }

        @Override
        public Counted openAndCount(Connection transaction, String saga, String step) {
            return new Counted(open(transaction, saga, step), changedRows(transaction));
        }

        @Override
        public long changedRows(Connection transaction) {
            return 0;
        }

        @Override
        public void keep(Connection transaction, String saga, String step, Entry now) {
            entry = now;
        }

        @Override
        public String encodeData(Record data) {
            texts.put(data.toString(), data);
            return data.toString();
        }

        @Override
        public <T extends Record> T decodeData(String text, Class<T> dataClass) {
            return dataClass.cast(requireNonNull(texts.get(text)));
        }

        @Override
        public <T extends Record> Message<T> publish(T event, PublishOptions options) {
            replies.add(event);
            return Message.builder("r", URI.create("urn:test"), "reply", event)
                    .correlationId("c")
                    .build();
        }

        @Override
        public Connection connection() {
            return CONNECTION;
        }

        @Override
        public Encoded encode(Message<?> message) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Message<?> decode(IncomingMessage incoming, MessageTypes types) {
            throw new UnsupportedOperationException();
        }
    }
}
