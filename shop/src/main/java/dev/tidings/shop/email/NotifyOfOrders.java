package dev.tidings.shop.email;

import dev.tidings.Message;
import dev.tidings.Transaction;
import dev.tidings.spring.Subscribe;
import jakarta.mail.MessagingException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Tells customers by mail how their orders ended. order-service does not know about it: this is choreography. */
@Component
class NotifyOfOrders {

    private static final Logger log = LoggerFactory.getLogger(NotifyOfOrders.class);

    private final Recipients recipients;
    private final MailSender mailSender;
    private final SentEmails sentEmails;

    NotifyOfOrders(Recipients recipients, MailSender mailSender, SentEmails sentEmails) {
        this.recipients = recipients;
        this.mailSender = mailSender;
        this.sentEmails = sentEmails;
    }

    /** Sends one mail for each order, with the same guarantees as {@link WelcomeNewUsers#welcome}. */
    @Subscribe(queue = "email.order.queue")
    void tell(Message<OrderEnded> event, Transaction tx) throws MessagingException {
        var customer = recipients
                .find(event.data().customerId())
                .orElseThrow(() -> new UnknownRecipient(event.data().customerId()));
        var mail = switch (event.data()) {
            case OrderConfirmed confirmed -> MailContent.confirmed(confirmed, customer);
            case OrderRejected rejected -> MailContent.rejected(rejected, customer);
        };
        var sent = mailSender.send(mail, event);
        sentEmails.record(event, customer.userId(), sent);
        tx.publish(new EmailSent(customer.userId(), sent.type(), sent.recipient(), sent.sentAt()));
        log.info("order mail sent: customer={} message={}", customer.userId(), sent.messageId());
    }
}
