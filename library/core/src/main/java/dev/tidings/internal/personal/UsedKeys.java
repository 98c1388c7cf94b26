package dev.tidings.internal.personal;

import dev.tidings.Personal;
import dev.tidings.StoreException;
import dev.tidings.Transaction;
import dev.tidings.internal.context.WorkContext;
import java.sql.SQLTransactionRollbackException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that one piece of work has used: a handler, or a transaction of the application. The work keeps its key for
 * a person, even if the key is erased meanwhile. So all that it writes is erased with the data that it has read.
 *
 * <p>Bound to the thread while the work runs, because a handler also reads without its transaction and writes in other
 * transactions. Not thread-safe.
 */
public final class UsedKeys {

    private static final Logger log = LoggerFactory.getLogger(Personal.class);

    /** The SQL state of a serialization failure. Handlers repeat it without using an attempt. */
    private static final String CONFLICT = "40001";

    private final boolean mayOutlastTransaction;
    private final Map<String, Use> byPerson = new HashMap<>();
    private final SeenValues seen = new SeenValues();

    /** A transaction that remembers its keys between calls. */
    public interface Holder {
        /** Returns null if there is no transaction. */
        @Nullable
        UsedKeys usedKeys();
    }

    /** Work that may read or write personal data. */
    public interface Work<R extends @Nullable Object, X extends Exception> {
        R run() throws X;
    }

    /** @param isNew whether this call has stored the key */
    record Current(PersonKey key, boolean isNew) {}

    private static final class Use {

        private final PersonKey key;
        private boolean isRead;

        /** A rollback may remove a key that this work has stored. That is no erasure. */
        private boolean mayRollBack;

        /** The work has seen the person before an erasure, and after a new registration. */
        private boolean isMixed;

        /** The work has erased the person, and has written nothing about them since. */
        private boolean isUnreported;

        Use(PersonKey key, boolean mayRollBack) {
            this.key = key;
            this.mayRollBack = mayRollBack;
        }

        boolean isOf(PersonKey other) {
            return key.id().equals(other.id());
        }
    }

    public UsedKeys() {
        this(false);
    }

    /**
     * @param mayOutlastTransaction whether the application may commit unnoticed and go on. A write then fails once after
     *     an erasure, because its data may as well belong to a new registration
     */
    public UsedKeys(boolean mayOutlastTransaction) {
        this.mayOutlastTransaction = mayOutlastTransaction;
    }

    /** Runs work with these keys. Texts of its failure omit the values that it, or work within it, has seen. */
    @SuppressWarnings("CatchingUnchecked") // an Error has a text too
    public <R extends @Nullable Object, X extends Exception> R during(Work<R, X> work) throws X {
        var outer = WorkContext.find(UsedKeys.class);
        try {
            return WorkContext.<R, X>with(this, work::run);
        } catch (Throwable e) {
            seen.hideIn(e);
            throw e;
        } finally {

            if (outer != null) seen.addTo(outer.seen);
        }
    }

    /** Hides the values that the thread's running work has seen, for a failure that does not end this work. */
    public static void hideIn(Throwable failure) {
        ofThread().seen.hideIn(failure);
    }

    /** Notes that the thread's running work gets this data. */
    public static void see(Object data, @Nullable String subject) {
        ofThread().seen.add(data, subject);
    }

    /** Runs work as a part of the thread's running work. If there is none, it uses the keys of the transaction. */
    public static <R extends @Nullable Object, X extends Exception> R in(Transaction tx, Work<R, X> work) throws X {
        return WorkContext.find(UsedKeys.class) != null ? work.run() : of(tx).during(work);
    }

    /** Returns whether the thread runs a handler, or other work in a transaction of Tidings. All such work has keys. */
    public static boolean isWorkRunning() {
        return WorkContext.find(UsedKeys.class) != null;
    }

    /** Runs a read as a part of the thread's running work, or else of a transaction that a framework has begun. */
    public static <R extends @Nullable Object, X extends Exception> R reading(Object transactions, Work<R, X> work)
            throws X {
        var known = WorkContext.find(UsedKeys.class) == null && transactions instanceof Holder holder
                ? holder.usedKeys()
                : null;
        return known == null ? work.run() : known.during(work);
    }

    /** Returns the keys of the thread's running work, or else those of the transaction. */
    public static UsedKeys of(Transaction tx) {
        var known = WorkContext.find(UsedKeys.class);
        if (known == null && tx instanceof Holder holder) known = holder.usedKeys();
        return known == null ? new UsedKeys() : known;
    }

    /** Returns the keys of the thread's running work. Without such work, the result is empty and remembers nothing. */
    static UsedKeys ofThread() {
        var running = WorkContext.find(UsedKeys.class);
        return running == null ? new UsedKeys() : running;
    }

    public boolean isEmpty() {
        return byPerson.isEmpty();
    }

    /** Notes that this work has erased a person. If it has read nothing about them, later data gets a new key. */
    public void erased(String person) {
        var use = byPerson.get(person);
        if (use == null) return;
        if (!use.isRead) byPerson.remove(person);
        use.mayRollBack = false;
        use.isUnreported = true;
    }

    void read(PersonKey key) {
        var use = byPerson.get(key.person());
        if (use == null || (!use.isOf(key) && use.mayRollBack)) {
            use = new Use(key, false);
            byPerson.put(key.person(), use);
        }
        use.isRead = true;
        use.isMixed |= !use.isOf(key);
    }

    /**
     * Returns the key with which this work writes data about a person.
     *
     * @throws StoreException as a conflict, if the data may be from before or after an erasure
     */
    PersonKey toWrite(String person, Supplier<Current> stored) {
        var use = byPerson.get(person);
        if (use != null && !use.mayRollBack && !mayOutlastTransaction) {
            if (use.isMixed) throw erasedMeanwhile();
            if (use.isUnreported)
                log.info("data written after an erasure is erased too, {}; the same work has read the person", use.key);
            use.isUnreported = false;
            return use.key;
        }
        var current = stored.get();
        if (use != null && use.isOf(current.key())) return use.key;
        if (use != null && !use.mayRollBack) {
            byPerson.remove(person);
            throw erasedMeanwhile();
        }
        byPerson.put(person, new Use(current.key(), current.isNew()));
        return current.key();
    }

    Set<UUID> ids() {
        return byPerson.values().stream().map(use -> use.key.id()).collect(Collectors.toSet());
    }

    static StoreException erasedMeanwhile() {
        return new StoreException(
                "a person was erased after this transaction had used their data",
                new SQLTransactionRollbackException("roll back, and repeat the transaction", CONFLICT));
    }

    /** @param value as the format has written it */
    void decrypted(String value) {
        seen.decrypted(value);
    }
}
