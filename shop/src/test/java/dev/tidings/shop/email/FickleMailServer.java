package dev.tidings.shop.email;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** An SMTP server with configurable answers. It can delay an answer, or close the connection after a mail. */
public final class FickleMailServer implements AutoCloseable {

    private final ServerSocket server;
    private final String answerToRecipient;
    private final boolean goesAfterMail;
    private final Queue<String> nextAnswers = new ConcurrentLinkedQueue<>();
    private final AtomicInteger attempts = new AtomicInteger();
    private final List<String> taken = new CopyOnWriteArrayList<>();
    private volatile CountDownLatch held = new CountDownLatch(0);

    private FickleMailServer(int port, String answerToRecipient, boolean goesAfterMail) throws IOException {
        this.server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        this.answerToRecipient = answerToRecipient;
        this.goesAfterMail = goesAfterMail;
        Thread.ofVirtual().start(this::accept);
    }

    static FickleMailServer answering(String answerToRecipient) throws IOException {
        return new FickleMailServer(0, answerToRecipient, false);
    }

    /** Accepts each mail, confirms it and resets the connection. */
    static FickleMailServer goingAfterMail() throws IOException {
        return new FickleMailServer(0, "250 ok", true);
    }

    /** Accepts each mail, except where {@link #answerNext} sets another answer. */
    public static FickleMailServer on(int port) throws IOException {
        return new FickleMailServer(port, "250 ok", false);
    }

    /** Sets the answer for the next recipient. */
    public void answerNext(String answer) {
        nextAnswers.add(answer);
    }

    int port() {
        return server.getLocalPort();
    }

    /** Delays all answers from now on. */
    void hold() {
        held = new CountDownLatch(1);
    }

    /** Sends the delayed answers and stops delaying. */
    void release() {
        held.countDown();
    }

    /** Returns the number of mails that were offered. */
    int attempts() {
        return attempts.get();
    }

    /** Returns the number of accepted mails. */
    int taken() {
        return taken.size();
    }

    /** Returns the accepted mails, in order. */
    List<MimeMessage> mails() throws MessagingException {
        var mails = new ArrayList<MimeMessage>();
        for (var text : taken)
            mails.add(new MimeMessage(null, new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII))));
        return mails;
    }

    /** Forgets the mails and the settings of an earlier test. */
    void reset() {
        release();
        nextAnswers.clear();
        attempts.set(0);
        taken.clear();
    }

    private String answerToRecipient() {
        var next = nextAnswers.poll();
        return next == null ? answerToRecipient : next;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                var client = server.accept();
                Thread.ofVirtual().start(() -> talk(client));
            } catch (IOException e) {
                return;
            }
        }
    }

    private void talk(Socket client) {
        try (client;
                var in =
                        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII))) {
            say(client, "220 fickle");
            for (var line = in.readLine(); line != null; line = in.readLine()) {
                boolean recipient = line.startsWith("RCPT");
                if (recipient) {
                    attempts.incrementAndGet();
                    held.await();
                }
                if (line.equals("DATA")) {
                    take(client, in);
                    if (goesAfterMail) return;
                } else {
                    say(client, recipient ? answerToRecipient() : "250 ok");
                }
            }
        } catch (IOException | InterruptedException e) {
            // the client closed the connection
        }
    }

    private void take(Socket client, BufferedReader in) throws IOException {
        say(client, "354 go on");
        var mail = new StringBuilder();
        for (var line = in.readLine(); !".".equals(line); line = in.readLine()) {
            if (line == null) throw new IOException("the client closed the connection");
            mail.append(line.startsWith(".") ? line.substring(1) : line).append("\r\n");
        }
        taken.add(mail.toString());
        if (goesAfterMail) client.setSoLinger(true, 0);
        say(client, "250 ok");
    }

    private static void say(Socket client, String line) throws IOException {
        client.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }
}
