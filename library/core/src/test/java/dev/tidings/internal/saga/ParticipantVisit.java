package dev.tidings.internal.saga;

import dev.tidings.Command;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.internal.handler.Answering;
import dev.tidings.internal.publish.NoTransaction;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.saga.Situation.Mail;
import dev.tidings.internal.saga.Situation.Participant;
import dev.tidings.internal.store.Answers;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;

/** Gives one command to the real code of a participant, and counts its effects. */
final class ParticipantVisit extends NoTransaction implements Answers, MessageFormat {

    private final Mail.ToParticipant mail;
    private final boolean full;
    private final SagaBug bug;
    private final List<Mail> replies = new ArrayList<>();
    private Entry entry;
    private int done;
    private int undone;
    private boolean acted;

    /** @param full whether the participant refuses the command */
    ParticipantVisit(Participant before, Mail.ToParticipant mail, boolean full, SagaBug bug) {
        this.mail = mail;
        this.full = full;
        this.bug = bug;
        this.entry = before.entry();
        this.done = before.done();
        this.undone = before.undone();
    }

    Participant participant() {
        return new Participant(entry, done, undone);
    }

    List<Mail> replies() {
        return List.copyOf(replies);
    }

    /** Returns whether the command had an effect. */
    boolean hasActed() {
        return acted;
    }

    void go() throws Exception {
        switch (mail.command()) {
            case Trip.BookTrain c -> come(Trip.BookTrain.class, c);
            case Trip.CancelTrain c -> come(Trip.CancelTrain.class, c);
            case Trip.BookHotel c -> come(Trip.BookHotel.class, c);
            case Trip.CancelHotel c -> come(Trip.CancelHotel.class, c);
            case Trip.BookGuide c -> come(Trip.BookGuide.class, c);
            case Trip.CancelGuide c -> come(Trip.CancelGuide.class, c);
            default -> throw new IllegalStateException("no command of the trip's: " + mail);
        }
    }

    private <C extends Record & Command<Trip.Answer>> void come(Class<C> type, C command) throws Exception {
        var sent = mail.sent();
        var address = new ReturnAddress(
                "saga.trip.1.replies", "saga", sent.step(), sent.attempt(), sent.undoes(), mail.round());
        var options = address.onto(PublishOptions.none());
        if (bug.lacksReply(mail.lacksReply())) options = options.extension(ReturnAddress.LACKS_REPLY, "true");
        var message = Message.builder(sent.step() + sent.attempt(), URI.create("urn:trip"), "trip.command", command)
                .time(Instances.NOW)
                .correlationId("c")
                .extensions(options.extensions())
                .build();
        Answering.of(type, (received, tx) -> handle(), this, this).on(message, this);
    }

    /** A full hotel has booked the first night before it refuses. That needs no reference to cancel. */
    private Trip.Answer handle() {
        boolean undoes = mail.sent().undoes();
        if (!undoes && full && !mail.sent().step().equals("hotel")) return new Trip.No();
        if (undoes && !full && mail.command().toString().endsWith("[trip=]")) return new Trip.Yes();
        acted = true;
        if (!undoes) done++;
        else undone++;
        return !undoes && full ? new Trip.No() : new Trip.Yes();
    }

    @Override
    public Entry open(Connection transaction, String ofSaga, String step) {
        return bug.entry(entry, mail.sent().undoes());
    }

    @Override
    public Counted openAndCount(Connection transaction, String saga, String step) {
        return new Counted(open(transaction, saga, step), changedRows(transaction));
    }

    @Override
    public long changedRows(Connection transaction) {
        return done;
    }

    @Override
    public void keep(Connection transaction, String ofSaga, String step, Entry kept) {
        entry = kept;
    }

    @Override
    public <T extends Record> Message<T> publish(T event, PublishOptions options) {
        var to = new SagaEvent.Sent(
                mail.sent().step(), mail.sent().attempt(), options.extensions().containsKey(ReturnAddress.UNDOES));
        replies.add(
                new Mail.Answered(to, event, bug.hasWritten(options.extensions().containsKey(ReturnAddress.WROTE))));
        return Message.builder("r", URI.create("urn:trip"), "trip.reply", event)
                .time(Instances.NOW)
                .correlationId("c")
                .build();
    }

    @Override
    public String encodeData(Record data) {
        return data.getClass().getSimpleName();
    }

    @Override
    public <T extends Record> T decodeData(String text, Class<T> dataClass) {
        try {
            var constructor = dataClass.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Connection connection() {
        return (Connection) Proxy.newProxyInstance(
                ParticipantVisit.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> {
                    throw new UnsupportedOperationException("there is no database here");
                });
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
