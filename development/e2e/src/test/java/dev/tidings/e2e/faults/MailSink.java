package dev.tidings.e2e.faults;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An SMTP server that accepts every mail and counts by {@code Message-ID}. Each sender has its own port, which
 * identifies it. Thread-safe.
 */
final class MailSink implements AutoCloseable {

    private final Map<String, ServerSocket> listeners = new ConcurrentHashMap<>();
    private final Map<String, List<Receipt>> receipts = new ConcurrentHashMap<>();
    private final Map<String, List<Receipt>> byRecipient = new ConcurrentHashMap<>();

    /** @param at time just before the mail was accepted */
    record Receipt(Instant at, String messageId, String recipient, String sender) {

        /** Returns the id of the event that caused the mail. The {@code Message-ID} contains it. */
        String eventId() {
            return messageId.substring(1, messageId.indexOf('@'));
        }
    }

    /** Opens a port for this sender. */
    int listenFor(String sender) throws IOException {
        var listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
        listeners.put(sender, listener);
        Thread.ofVirtual().name("mail-sink-" + sender).start(() -> accept(listener, sender));
        return listener.getLocalPort();
    }

    /** Returns all mails by {@code Message-ID}, in the order of their arrival. */
    Map<String, List<Receipt>> receipts() {
        var copy = new ConcurrentHashMap<String, List<Receipt>>();
        receipts.keySet()
                .forEach(id -> receipts.computeIfPresent(id, (same, all) -> {
                    copy.put(id, List.copyOf(all));
                    return all;
                }));
        return copy;
    }

    List<Receipt> to(String recipient) {
        return byRecipient.getOrDefault(recipient, List.of());
    }

    /** Returns the number of different mails. */
    int mails() {
        return receipts.size();
    }

    private void accept(ServerSocket listener, String sender) {
        while (!listener.isClosed()) {
            try {
                var socket = listener.accept();
                Thread.ofVirtual().start(() -> converse(socket, sender));
            } catch (IOException e) {
                if (!listener.isClosed()) throw new UncheckedIOException(e);
            }
        }
    }

    /** Accepts mails of one connection. If the sender is killed, its incomplete mail does not count. */
    private void converse(Socket socket, String sender) {
        try (socket;
                var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
                var out = socket.getOutputStream()) {
            socket.setTcpNoDelay(true);
            var answer = new OutputStreamWriter(out, ISO_8859_1);
            say(answer, "220 sink");
            String recipient = "";
            for (var line = in.readLine(); line != null; line = in.readLine()) {
                var command = line.toUpperCase(Locale.ROOT);
                if (command.startsWith("RCPT TO:"))
                    recipient = line.substring(line.indexOf('<') + 1, line.indexOf('>'));
                if (command.equals("DATA")) {
                    say(answer, "354 go on");
                    var messageId = read(in);
                    if (messageId.isEmpty()) return;
                    note(new Receipt(Instant.now(), messageId, recipient, sender));
                }
                say(answer, command.equals("QUIT") ? "221 bye" : "250 ok");
                if (command.equals("QUIT")) return;
            }
        } catch (IOException e) {
            // The sender was killed.
        }
    }

    /** Reads a mail and returns its id; empty if the mail is incomplete. */
    private static String read(BufferedReader in) throws IOException {
        var messageId = "";
        for (var line = in.readLine(); line != null; line = in.readLine()) {
            if (line.equals(".")) return messageId;
            if (messageId.isEmpty() && line.toUpperCase(Locale.ROOT).startsWith("MESSAGE-ID:"))
                messageId = line.substring("MESSAGE-ID:".length()).strip();
        }
        return "";
    }

    private void note(Receipt receipt) {
        byRecipient
                .computeIfAbsent(receipt.recipient(), first -> new CopyOnWriteArrayList<>())
                .add(receipt);
        receipts.compute(receipt.messageId(), (id, before) -> {
            var all = before == null ? new ArrayList<Receipt>() : before;
            all.add(receipt);
            return all;
        });
    }

    private static void say(Writer out, String line) throws IOException {
        out.write(line + "\r\n");
        out.flush();
    }

    @Override
    public void close() throws IOException {
        for (var listener : listeners.values()) listener.close();
    }
}
