package org.example.sqs;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.elasticmq.rest.sqs.SQSRestServer;
import org.elasticmq.rest.sqs.SQSRestServerBuilder;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** ElasticMQ with one FIFO queue, behind a proxy that can hold all bytes back. */
final class LocalSqs implements AutoCloseable {

    final SqsAsyncClient client;
    final String queueUrl;
    private final SQSRestServer server =
            SQSRestServerBuilder.withInterface("127.0.0.1").withDynamicPort().start();
    private final int port = server.waitUntilStarted().localAddress().getPort();
    private final ServerSocket proxy = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    private volatile CompletableFuture<Boolean> thawed = CompletableFuture.completedFuture(true);

    LocalSqs() throws IOException {
        Thread.startVirtualThread(this::serve);
        // With all of these given, the SDK looks nothing up.
        client = SqsAsyncClient.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + proxy.getLocalPort()))
                .region(Region.EU_WEST_1)
                .defaultsMode(DefaultsMode.STANDARD)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("none", "none")))
                .build();
        queueUrl = client.createQueue(request ->
                        request.queueName("orders.fifo").attributes(Map.of(QueueAttributeName.FIFO_QUEUE, "true")))
                .join()
                .queueUrl();
    }

    /** Holds all bytes back until the result is closed. */
    AutoCloseable freeze() {
        thawed = new CompletableFuture<>();
        return () -> thawed.complete(true);
    }

    private void serve() {
        try {
            while (true) {
                var near = proxy.accept();
                var far = new Socket(InetAddress.getLoopbackAddress(), port);
                Thread.startVirtualThread(() -> copy(near, far));
                Thread.startVirtualThread(() -> copy(far, near));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void copy(Socket from, Socket to) {
        var bytes = new byte[8_192];
        try (from;
                to) {
            for (int count; (count = from.getInputStream().read(bytes)) > 0 && thawed.join(); )
                to.getOutputStream().write(bytes, 0, count);
        } catch (IOException closed) {
            // One side has left.
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
        proxy.close();
        server.stopAndWait();
    }
}
