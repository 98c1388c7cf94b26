package org.example.sqs;

import dev.tidings.Sink;
import dev.tidings.testkit.contract.sink.SinkContract;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import tools.jackson.databind.json.JsonMapper;

class SqsSinkTest implements SinkContract {

    private final LocalSqs sqs;
    private final List<String> received = new ArrayList<>();

    SqsSinkTest() throws IOException {
        sqs = new LocalSqs();
    }

    @Override
    public Sink sink() {
        return new SqsSink(sqs.client, sqs.queueUrl);
    }

    @Override
    public AutoCloseable freezePeer() {
        return sqs.freeze();
    }

    @Override
    public List<String> receivedIds() {
        var answer = sqs.client.receiveMessage(
                request -> request.queueUrl(sqs.queueUrl).maxNumberOfMessages(10));
        for (var message : answer.join().messages()) {
            received.add(JsonMapper.shared().readTree(message.body()).path("id").asString());
            sqs.client
                    .deleteMessage(request -> request.queueUrl(sqs.queueUrl).receiptHandle(message.receiptHandle()))
                    .join();
        }
        return received;
    }

    @AfterEach
    void close() throws IOException {
        sqs.close();
    }
}
