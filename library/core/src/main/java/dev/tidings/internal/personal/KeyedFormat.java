package dev.tidings.internal.personal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.internal.store.PersonalKeys;
import dev.tidings.internal.store.PersonalKeys.StoredKey;
import dev.tidings.internal.text.Advice;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.PersonalCipher;
import dev.tidings.spi.PersonalComponent;
import java.sql.Connection;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the encryption of personal data to the format of an application. Each call reads the keys from the database, in
 * its transaction if there is one. Erasures and rollbacks therefore take effect at once. Only running work keeps its
 * {@link UsedKeys} for writing. Thread-safe, except for the results of {@link #in} and {@link #reading}.
 */
public final class KeyedFormat implements MessageFormat {

    private final MessageFormat format;
    private final UnreadValues unread;
    private final @Nullable Keys keys;
    private final @Nullable Supplier<Connection> transaction;

    /** The keys for writing that this call has used, by person. */
    private final Map<String, PersonKey> used = new HashMap<>();

    /** Has the keys of {@link #reading}. Null if each call fetches its keys. */
    private final @Nullable Reader reader;

    private record Reader(MessageFormat format, boolean lacksKey) {}

    private record Keys(PersonalKeys stored, MasterKeys masters, ErasureTrial trial) {}

    private KeyedFormat(
            MessageFormat format,
            UnreadValues unread,
            @Nullable Keys keys,
            @Nullable Supplier<Connection> transaction,
            @Nullable Reader reader) {
        this.format = format;
        this.unread = unread;
        this.keys = keys;
        this.transaction = transaction;
        this.reader = reader;
    }

    /**
     * @param stored null without a store
     * @param masterKeys in Base64; the first one encrypts
     * @throws ConfigurationException if a component is marked wrongly, or a store has no master key for a type with
     *     personal data
     */
    public static KeyedFormat of(
            MessageFormat format,
            @Nullable PersonalKeys stored,
            List<String> masterKeys,
            MessageTypes types,
            UnreadValues unread) {
        for (var type : types.all()) {
            boolean isPersonal = PersonalComponent.isIn(type.dataClass()); // refuses a wrong mark
            if (isPersonal && stored != null && masterKeys.isEmpty())
                throw new ConfigurationException(type.name()
                        + " has personal data, and there is no master key to encrypt it. Make one with `openssl rand -base64 32`,"
                        + " and set tidings.personal-data.master-keys"
                        + Advice.either(", or Tidings.builder().masterKeys(…).", "."));
        }
        var masters = masterKeys.isEmpty() ? null : new MasterKeys(masterKeys);
        var keys = stored == null || masters == null ? null : new Keys(stored, masters, new ErasureTrial(format));
        return new KeyedFormat(format, unread, keys, null, null);
    }

    /** @throws ConfigurationException if the keys of persons were encrypted with another master key */
    public void verify() {
        if (keys != null) keys.stored().masters().forEach(keys.masters()::require);
    }

    @Override
    public KeyedFormat in(Supplier<Connection> transaction) {
        return keys == null ? this : new KeyedFormat(format, unread, keys, transaction, reader);
    }

    /** Returns this format for one call that reads these data. All their keys are fetched in one query. */
    public KeyedFormat reading(Supplier<Stream<String>> data) {
        if (keys == null) return this;
        var ids =
                data.get().flatMap(each -> EncryptedValue.keysIn(each).stream()).collect(Collectors.toSet());
        return new KeyedFormat(format, unread, keys, transaction, reader(keys, ids));
    }

    /** Returns whether the data of {@link #reading} has a value whose key is erased, or was never here. */
    public boolean lacksKey() {
        return reader != null && reader.lacksKey();
    }

    /**
     * Checks, after a wait, that no person is erased whose data the running work has read.
     *
     * @throws dev.tidings.StoreException as a conflict, so that the message is read again
     */
    public static void requireNoErasure(MessageFormat format, Supplier<Connection> transaction) {
        if (!(format instanceof KeyedFormat keyed) || keyed.keys == null) return;
        var stored = keyed.keys.stored();
        var ids = UsedKeys.ofThread().ids();
        if (ids.isEmpty()) return;
        if (DatabaseOutage.ask(() -> stored.named(transaction.get(), ids)).size() < ids.size())
            throw UsedKeys.erasedMeanwhile();
    }

    /** Returns the corrected body of a dead letter with its personal data encrypted, or refuses it. */
    public byte[] encrypted(CorrectedBody body) {
        var using = keys;
        return body.encrypted(ids -> using == null ? Map.of() : fetched(using, ids));
    }

    @Override
    public Encoded encode(Message<?> message) {
        return tried(message.data(), toWrite(message.data().getClass()).encode(message));
    }

    @Override
    public Encoded encodeBinary(Message<?> message) {
        return tried(message.data(), toWrite(message.data().getClass()).encodeBinary(message));
    }

    @Override
    public Encoded encodeShortForm(Message<?> message) {
        return tried(message.data(), toWrite(message.data().getClass()).encodeShortForm(message));
    }

    @Override
    public Map<String, String> fields(IncomingMessage incoming, Set<String> paths) {
        return format.fields(incoming, paths);
    }

    @Override
    public String rawData(IncomingMessage incoming) {
        return format.rawData(incoming);
    }

    @Override
    public String encodeData(Record data) {
        return tried(data, toWrite(data.getClass()).encodeData(data));
    }

    private <T> T tried(Object data, T written) {
        if (!used.isEmpty() && keys != null && data instanceof Record record && PersonalComponent.isIn(data.getClass()))
            keys.trial().run(record, () -> toWrite(record.getClass()));
        return written;
    }

    private MessageFormat toWrite(Class<?> record) {
        if (!PersonalComponent.isIn(record)) return format;
        if (keys == null)
            throw new ConfigurationException(
                    record.getName() + " has personal data. Writing it needs a store and a master key: "
                            + Advice.either(
                                    "Tidings.builder().store(…).masterKeys(…).",
                                    "a DataSource, and tidings.personal-data.master-keys."));
        var connection = transaction;
        if (connection == null)
            throw new ConfigurationException(
                    record.getName()
                            + " has personal data. Publish it in a transaction, which reads the key of the person: tx.publish(…).");
        var using = keys;
        return format.encrypting(new KeyedCipher(
                person -> used.computeIfAbsent(person, name -> keyOf(name, using, connection)), Map.of()));
    }

    private static PersonKey keyOf(String person, Keys keys, Supplier<Connection> connection) {
        return UsedKeys.ofThread().toWrite(person, () -> {
            var proposed = keys.masters().newKey(person);
            var stored = DatabaseOutage.ask(() -> keys.stored().keyOf(connection.get(), proposed));
            return new UsedKeys.Current(
                    keys.masters().unwrap(stored), stored.id().equals(proposed.id()));
        });
    }

    /** Fetches no keys if there are no types, because only the envelope is read then. */
    @Override
    public Message<?> decode(IncomingMessage incoming, MessageTypes types) {
        var body = types.all().isEmpty() ? "" : new String(incoming.body(), ISO_8859_1);
        if (!body.contains(PersonalCipher.MARK)) return format.decode(incoming, types);
        return unread.refusedIn(() -> toRead(body).decode(incoming, types));
    }

    @Override
    public <T extends Record> T decodeData(String text, Class<T> dataClass) {
        return toRead(text).decodeData(text, dataClass);
    }

    @Override
    public Record decodeData(String text, MessageType type, String dataschema) {
        return toRead(text).decodeData(text, type, dataschema);
    }

    private MessageFormat toRead(String data) {
        if (keys == null) return format;
        return (reader != null ? reader : reader(keys, EncryptedValue.keysIn(data))).format();
    }

    private Reader reader(Keys keys, Set<UUID> ids) {
        var found = ids.isEmpty() ? Map.<UUID, PersonKey>of() : fetched(keys, ids);
        if (found.isEmpty()) return new Reader(format, !ids.isEmpty());
        found.values().forEach(UsedKeys.ofThread()::read);
        var cipher = new KeyedCipher(KeyedFormat::neverWritten, found);
        return new Reader(format.encrypting(cipher), found.size() < ids.size());
    }

    private static PersonKey neverWritten(String person) {
        throw new IllegalStateException("this cipher only reads");
    }

    private Map<UUID, PersonKey> fetched(Keys keys, Collection<UUID> ids) {
        var connection = transaction;
        Collection<StoredKey> stored = connection == null
                ? keys.stored().named(ids)
                : DatabaseOutage.ask(() -> keys.stored().named(connection.get(), ids));
        var fetched = new HashMap<UUID, PersonKey>();
        for (var each : stored) fetched.put(each.id(), keys.masters().unwrap(each));
        return fetched;
    }

    @Override
    public void requireReadable(MessageTypes types) {
        format.requireReadable(types);
    }
}
