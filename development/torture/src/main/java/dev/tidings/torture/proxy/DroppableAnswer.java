package dev.tidings.torture.proxy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.regex.Pattern;

/** An answer that the proxy can drop. */
public enum DroppableAnswer {
    /** The broker has the message, but the publisher gets no confirm. The connection stays open. */
    CONFIRM(Direction.TO_CLIENT, false) {
        @Override
        boolean is(byte[] piece, byte[] request) {
            return isMethod(piece, BASIC, ACK);
        }
    },
    /** The broker does not get the ack, so it delivers the message again. The connection ends. */
    ACK_OF_CONSUMER(Direction.TO_SERVER, true) {
        @Override
        boolean is(byte[] piece, byte[] request) {
            return isMethod(piece, BASIC, ACK);
        }
    },
    /** The transaction is committed, but the client gets no answer. The connection ends. */
    COMMIT_ANSWER(Direction.TO_CLIENT, true) {
        @Override
        boolean is(byte[] piece, byte[] request) {
            return piece[0] == 'C' && Arrays.equals(COMMIT, Arrays.copyOfRange(piece, 5, piece.length));
        }
    },
    /** The queues in PostgreSQL have the message, but the publisher gets no answer. Only this row has three columns, or five. */
    ROW_OF_PUBLISH(Direction.TO_CLIENT, true) {
        @Override
        boolean is(byte[] piece, byte[] request) {
            return isRow(piece, 3) || isRow(piece, 5);
        }
    },
    /** The queues in PostgreSQL do not get a statement that settles messages. Only it has a list of ids as text. */
    STATEMENT_WITH_ACKS(Direction.TO_SERVER, true) {
        @Override
        boolean is(byte[] piece, byte[] request) {
            return IDS.matcher(new String(piece, US_ASCII)).find();
        }
    },
    /** A consumer has taken a message from the queues in PostgreSQL, but does not get it. */
    ROW_OF_MESSAGE(Direction.TO_CLIENT, true) {
        @Override
        boolean is(byte[] piece, byte[] request) {
            return isRow(piece, 4) && piece.length > SHORTEST_MESSAGE;
        }
    },
    /** Kafka has the records, but the producer gets no answer. A response repeats only the number of its request. */
    PRODUCE_RESPONSE(Direction.TO_CLIENT, true) {
        @Override
        boolean is(byte[] piece, byte[] request) {
            return isCall(request, PRODUCE) && Arrays.equals(piece, 4, 8, request, 8, 12);
        }
    },
    /** Kafka does not get the offsets that a consumer commits. */
    OFFSET_COMMIT_REQUEST(Direction.TO_SERVER, true) {
        @Override
        boolean is(byte[] piece, byte[] request) {
            return isCall(piece, OFFSET_COMMIT);
        }
    };

    /** The row of a queue's depth has four columns too, but fewer bytes. */
    private static final int SHORTEST_MESSAGE = 200;

    private static final Pattern IDS = Pattern.compile("\\{\\d[\\d,]*}");
    private static final int BASIC = 60;
    private static final int ACK = 80;
    private static final int PRODUCE = 0;
    private static final int OFFSET_COMMIT = 8;
    private static final byte[] COMMIT = "COMMIT\0".getBytes(US_ASCII);

    private final Direction direction;
    private final boolean cuts;

    DroppableAnswer(Direction direction, boolean cuts) {
        this.direction = direction;
        this.cuts = cuts;
    }

    /** @param request the last piece that the client has sent on this connection */
    abstract boolean is(byte[] piece, byte[] request);

    /** Returns the equivalent of this answer in a protocol. */
    public DroppableAnswer in(Protocol protocol) {
        if (protocol == Protocol.AMQP) return this;
        boolean isKafka = protocol == Protocol.KAFKA;
        if (this == CONFIRM) return isKafka ? PRODUCE_RESPONSE : ROW_OF_PUBLISH;
        if (this == ACK_OF_CONSUMER) return isKafka ? OFFSET_COMMIT_REQUEST : STATEMENT_WITH_ACKS;
        return this;
    }

    Direction direction() {
        return direction;
    }

    /** Returns whether the connection ends too. Otherwise the other side would never notice. */
    boolean cuts() {
        return cuts;
    }

    /** Checks a request to Kafka. After its length, it has 16 bits each for API and version, and 32 for its number. */
    private static boolean isCall(byte[] request, int api) {
        return request.length >= 12 && request[4] == 0 && request[5] == api;
    }

    /** Checks a DataRow. After five bytes of header, it has 16 bits for the number of columns. */
    private static boolean isRow(byte[] message, int columns) {
        return message[0] == 'D' && message[5] == 0 && message[6] == columns;
    }

    /** Checks a frame of type 1. After seven bytes of header, it has 16 bits each for class and method. */
    private static boolean isMethod(byte[] frame, int ofClass, int method) {
        return frame.length > 11 && frame[0] == 1 && frame[8] == ofClass && frame[7] == 0 && frame[10] == method;
    }
}
