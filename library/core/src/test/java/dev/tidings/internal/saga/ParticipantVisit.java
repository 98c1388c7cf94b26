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
    private final List<Record> replies = new ArrayList<>();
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

    List<Record> replies() {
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
        var message = Message.builder(sent.step() + sent.attempt(), URI.create("urn:trip"), "trip.command", command)
                .time(Instances.NOW)
                .correlationId("c")
                .extensions(address.onto(PublishOptions.none()).extensions())
                .build();
        Answering.of(type, (received, tx) -> handle(), this, this).on(message, this);
    }

    private Trip.Answer handle() {
        boolean undoes = mail.sent().undoes();
        if (!undoes && full) return new Trip.No();
        acted = true;
        if (!undoes) done++;
        else undone++;
        return new Trip.Yes();
    }

    @Override
    public Entry open(Connection transaction, String ofSaga, String step) {
        return bug.entry(entry, mail.sent().undoes());
    }

    @Override
    public void keep(Connection transaction, String ofSaga, String step, Entry kept) {
        entry = kept;
    }

    @Override
    public <T extends Record> Message<T> publish(T event, PublishOptions options) {
        replies.add(event);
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
