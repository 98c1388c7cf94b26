package org.example.sqs;

import static software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName.MESSAGE_GROUP_ID;
import static software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName.SENT_TIMESTAMP;

import dev.tidings.ForeignMessage;
import dev.tidings.Tidings;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** Moves the messages of a FIFO queue into a queue of Tidings. */
public final class SqsListener implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SqsListener.class);

    private final SqsAsyncClient sqs;
    private final String queueUrl;
    private final Tidings tidings;
    private final Thread thread;
    private volatile boolean isClosed;

    public SqsListener(SqsAsyncClient sqs, String queueUrl, Tidings tidings) {
        this.sqs = sqs;
        this.queueUrl = queueUrl;
        this.tidings = tidings;
        this.thread = Thread.ofVirtual().name("sqs-listener").start(this::listen);
    }

    private void listen() {
        try {
            while (!isClosed) {
                try {
                    accept(receive());
                } catch (ExecutionException | RuntimeException e) {
                    log.warn("SQS does not answer: {}", e.toString());
                    Thread.sleep(Duration.ofSeconds(1));
                }
            }
        } catch (InterruptedException e) {
            log.debug("listener closed");
        }
    }

    private List<Message> receive() throws InterruptedException, ExecutionException {
        return sqs.receiveMessage(request -> request.queueUrl(queueUrl)
                        .maxNumberOfMessages(10)
                        .waitTimeSeconds(10)
                        .messageSystemAttributeNames(MESSAGE_GROUP_ID, SENT_TIMESTAMP)
                        .messageAttributeNames("type"))
                .get()
                .messages();
    }

    private void accept(List<Message> messages) throws InterruptedException, ExecutionException {
        var failedGroups = new HashSet<String>(); // their later messages must not overtake
        for (var message : messages) {
            var group = message.attributes().get(MESSAGE_GROUP_ID);
            if (failedGroups.contains(group)) continue;
            var attribute = message.messageAttributes().get("type");
            var type = attribute == null ? null : attribute.stringValue();
            try {
                long sent = Long.parseLong(message.attributes().get(SENT_TIMESTAMP));
                var foreign = ForeignMessage.of("urn:example:sqs", message.messageId(), type, message.body());
                tidings.accept("shipping", foreign.subject(group).time(Instant.ofEpochMilli(sent)));
            } catch (RuntimeException e) {
                log.warn("message {} stays in SQS: {}", message.messageId(), e.toString());
                failedGroups.add(group);
                continue;
            }
            sqs.deleteMessage(request -> request.queueUrl(queueUrl).receiptHandle(message.receiptHandle()))
                    .get();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
    }
}
