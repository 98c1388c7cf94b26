package dev.tidings.operations.doctor;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/**
 * Questions to the broker about queues. Each question has its own channel, because the broker closes the channel when
 * it refuses. It asks for each queue once. Not thread-safe.
 */
final class QueueProbe {

    private static final String SINGLE = "x-single-active-consumer";

    /** The arguments of queues that Tidings declares. */
    private static final Map<String, Object> ARGUMENTS =
            Map.of("x-queue-type", "quorum", "x-delivery-limit", 1_000_000_000);

    private static final Map<String, Object> ARGUMENTS_IF_ORDERED =
            Map.of("x-queue-type", "quorum", "x-delivery-limit", 1_000_000_000, SINGLE, true);

    private final Connection connection;
    private final boolean comparesArguments;
    private final Map<String, Answer> answers = new HashMap<>();

    /** @param comparesArguments whether it may declare existing queues again; otherwise it only asks */
    QueueProbe(Connection connection, boolean comparesArguments) {
        this.connection = connection;
        this.comparesArguments = comparesArguments;
    }

    sealed interface Answer {

        /** @param ready messages that wait for a consumer, without those in delivery */
        record There(int ready, int consumers) implements Answer {}

        record NotThere(String text) implements Answer {}

        /** The queue exists, but this user may not use it, or its arguments differ. */
        record Refused(int code, String text) implements Answer {}
    }

    Answer ask(String queue) throws IOException, TimeoutException {
        var answer = answers.get(queue);
        if (answer == null) {
            answer = onChannel(channel -> channel.queueDeclarePassive(queue));
            answers.put(queue, answer);
        }
        return answer;
    }

    /** Declares an existing queue again, to compare its arguments with those of Tidings. Never creates a queue. */
    Answer declareAgain(String queue) throws IOException, TimeoutException {
        var there = ask(queue);
        if (!comparesArguments || !(there instanceof Answer.There)) return there;
        var answer = declare(queue, ARGUMENTS);
        var ifOrdered = answer instanceof Answer.Refused ? declare(queue, ARGUMENTS_IF_ORDERED) : answer;
        // The broker names only the first difference. The queue may well be ordered, so that argument is none.
        boolean isOrdered =
                answer instanceof Answer.Refused refused && refused.text().contains("'" + SINGLE + "'");
        return ifOrdered instanceof Answer.There || isOrdered ? ifOrdered : answer;
    }

    private Answer declare(String queue, Map<String, Object> arguments) throws IOException, TimeoutException {
        return onChannel(channel -> channel.queueDeclare(queue, true, false, false, arguments));
    }

    private interface Question {
        AMQP.Queue.DeclareOk ask(Channel channel) throws IOException;
    }

    /** The callers also run without the AMQP client, so they cannot catch its exceptions. */
    private Answer onChannel(Question question) throws IOException, TimeoutException {
        try {
            return onNewChannel(question);
        } catch (ShutdownSignalException e) {
            throw new IOException(e);
        }
    }

    private Answer onNewChannel(Question question) throws IOException, TimeoutException {
        var channel = connection.createChannel();
        if (channel == null) throw new IOException("the connection has no channel left");
        try {
            var answer = question.ask(channel);
            channel.close();
            return new Answer.There(answer.getMessageCount(), answer.getConsumerCount());
        } catch (IOException e) {
            if (e.getCause() instanceof ShutdownSignalException signal
                    && signal.getReason() instanceof AMQP.Channel.Close close) return no(close);
            throw e;
        }
    }

    private static Answer no(AMQP.Channel.Close close) {
        return close.getReplyCode() == AMQP.NOT_FOUND
                ? new Answer.NotThere(close.getReplyText())
                : new Answer.Refused(close.getReplyCode(), close.getReplyText());
    }
}
