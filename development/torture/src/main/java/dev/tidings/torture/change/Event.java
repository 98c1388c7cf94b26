package dev.tidings.torture.change;

import java.util.List;

/** An event of the load. Its number decides its type and its account, so a count is the whole ledger. */
public sealed interface Event {

    /** The load repeats these types in turn. The last two belong to the saga. */
    List<Class<? extends Event>> TYPES =
            List.of(A.class, B.class, C.class, D.class, E.class, Closed.class, Opened.class);

    int PLAIN_TYPES = 5;
    int ACCOUNTS = 2;

    int number();

    /** Type 0. */
    record A(int number) implements Event {}

    /** Type 1. */
    record B(int number) implements Event {}

    /** Type 2. */
    record C(int number) implements Event {}

    /** Type 3. */
    record D(int number) implements Event {}

    /** Type 4. */
    record E(int number) implements Event {}

    /** Ends the saga that the round before has opened. */
    record Closed(int number) implements Event {
        int opened() {
            return number + 1 - TYPES.size();
        }
    }

    /** Starts a saga. */
    record Opened(int number) implements Event {}

    static Record of(int number) {
        try {
            return (Record) TYPES.get(typeOf(number)).getConstructor(int.class).newInstance(number);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    static int typeOf(int number) {
        return number % TYPES.size();
    }

    static int accountOf(int number) {
        return number % ACCOUNTS;
    }

    static int topicOf(int type) {
        return type < 3 ? 0 : type < PLAIN_TYPES ? 1 : 2;
    }
}
