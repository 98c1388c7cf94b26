package dev.tidings.shop.demo;

import com.icegreen.greenmail.Managers;
import com.icegreen.greenmail.server.AbstractServer;
import com.icegreen.greenmail.server.ProtocolHandler;
import com.icegreen.greenmail.smtp.SmtpConnection;
import com.icegreen.greenmail.smtp.SmtpHandler;
import com.icegreen.greenmail.smtp.SmtpManager;
import com.icegreen.greenmail.smtp.SmtpServer;
import com.icegreen.greenmail.smtp.SmtpState;
import com.icegreen.greenmail.smtp.commands.RcptCommand;
import com.icegreen.greenmail.smtp.commands.SmtpCommand;
import com.icegreen.greenmail.smtp.commands.SmtpCommandRegistry;
import com.icegreen.greenmail.store.FolderException;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.net.Socket;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** An SMTP server that keeps mails in memory. It accepts each one, unless it is told to refuse. Thread-safe. */
final class Mailbox implements AutoCloseable {

    /** Each mailbox of this domain refuses its first mail. */
    static final String FULL_ONCE = "full.example.org";

    /** The next replies for each recipient. */
    private final Map<String, Queue<String>> refusals = new ConcurrentHashMap<>();

    private final GreenMail server;

    private Mailbox(ServerSetup smtp) {
        this.server = new GreenMail(smtp) {
            @Override
            protected Map<String, AbstractServer> createServices(ServerSetup[] setups, Managers parts) {
                return Map.of(smtp.getProtocol(), new RefusingServer(smtp, parts));
            }
        };
    }

    static Mailbox start(int port) {
        var mailbox = new Mailbox(new ServerSetup(port, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
        mailbox.server.start();
        return mailbox;
    }

    /** Answers the next mails to this recipient with an SMTP reply, such as {@code 451 try again later}. */
    void refuse(String recipient, int times, String reply) {
        refusals.put(recipient, new ConcurrentLinkedQueue<>(Collections.nCopies(times, reply)));
    }

    /** Forgets all mails and refusals. */
    void clear() {
        refusals.values().forEach(Queue::clear); // a mailbox that was full once must not be full again
        try {
            server.purgeEmailFromAllMailboxes();
        } catch (FolderException e) {
            throw new IllegalStateException(e);
        }
    }

    int port() {
        return server.getSmtp().getPort();
    }

    List<MimeMessage> messages() {
        return List.of(server.getReceivedMessages());
    }

    List<Mail> mails() {
        return messages().stream().map(Mailbox::read).toList();
    }

    @Override
    public void close() {
        server.stop();
    }

    private static Mail read(MimeMessage message) {
        try {
            return new Mail(
                    String.valueOf(message.getRecipients(RecipientType.TO)[0]),
                    String.valueOf(message.getMessageID()),
                    message.getHeader("X-Correlation-Id", null));
        } catch (MessagingException e) {
            throw new IllegalStateException(e);
        }
    }

    private final class RefusingServer extends SmtpServer {

        RefusingServer(ServerSetup setup, Managers parts) {
            super(setup, parts);
        }

        @Override
        protected ProtocolHandler createProtocolHandler(Socket client) {
            var commands = new SmtpCommandRegistry() {
                @Override
                public SmtpCommand getCommand(String name) {
                    return "RCPT".equalsIgnoreCase(name) ? new RefusingRecipient() : super.getCommand(name);
                }
            };
            return new SmtpHandler(commands, managers.getSmtpManager(), client, getServerSetup());
        }
    }

    private final class RefusingRecipient extends RcptCommand {

        @Override
        public void execute(SmtpConnection connection, SmtpState state, SmtpManager manager, String line) {
            var recipient = line.replaceAll(".*<|>.*", "");
            if (recipient.endsWith("@" + FULL_ONCE) && !refusals.containsKey(recipient))
                refuse(recipient, 1, "552 5.2.2 mailbox is full");
            var replies = refusals.get(recipient);
            var refusal = replies == null ? null : replies.poll();
            if (refusal == null) super.execute(connection, state, manager, line);
            else connection.send(refusal);
        }
    }

    /** The parts of a mail that the demo checks. */
    record Mail(
            String recipient, String messageId, @Nullable String correlationId) {}
}
