package dev.tidings.contracts.changes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.ConfigurationException;
import dev.tidings.Limits;
import dev.tidings.Upcaster;
import dev.tidings.contracts.Contract;
import dev.tidings.contracts.ContractException;
import dev.tidings.contracts.ContractFolder;
import dev.tidings.contracts.Readability;
import dev.tidings.contracts.changes.Kind.Struct;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.PersonalCipher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Compiles two versions of a random record, and asks the check. If it passes the change, real messages of each version
 * must be readable by the other. {@code -Dtidings.cases=100} runs a hundred times the cases, and {@code -Dtidings.seed}
 * names the first one.
 */
@Tag("faults")
class PassedChangesTest {

    private static final Logger log = LoggerFactory.getLogger(PassedChangesTest.class);

    private static final List<Edit> EDITS = List.of(Edit.values());
    private static final int BATCH = 2 * EDITS.size();
    private static final int MESSAGES = 20;
    private static final MessageFormat USUAL = CloudEventsJson.format();

    private static final List<UnaryOperator<JsonMapper.Builder>> SETTINGS = List.of(
            mapper -> mapper.enable(SerializationFeature.WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED),
            mapper -> mapper.enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES),
            mapper -> mapper.enable(EnumFeature.WRITE_ENUM_KEYS_USING_INDEX),
            mapper -> mapper.addModule(new SimpleModule().addSerializer(Long.class, ToStringSerializer.instance)));

    @TempDir
    Path directory;

    private final Map<String, Integer> outcomes = new TreeMap<>();
    private final List<String> faults = new ArrayList<>();

    /**
     * One change. The first case of each edit has only that edit, and no upcaster.
     *
     * @param setting an index in {@link #SETTINGS} for the later version, or -1
     */
    private record Case(
            int seed,
            List<Edit> edits,
            Struct before,
            Struct after,
            @Nullable Repair repair,
            int setting) {

        static Case of(int seed) {
            var random = new Random(seed * 0x9E3779B97F4A7C15L);
            var edits = new ArrayList<>(List.of(EDITS.get(seed % EDITS.size())));
            boolean isPlain = seed < EDITS.size();
            int depth = isPlain && edits.contains(Edit.CONSTANT_REMOVED) ? 0 : 2; // few messages reach a deep constant
            var before = Kind.struct(random, depth);
            while (edits.getFirst().of(before, new Random(0)).isEmpty()) before = Kind.struct(random, depth);
            while (!isPlain && random.nextInt(4) == 0) edits.add(Kind.pick(EDITS, random));
            var after = before;
            for (var edit : edits) {
                var results = edit.of(after, random);
                if (!results.isEmpty()) after = Kind.pick(results, random);
            }
            if (isPlain) return new Case(seed, edits, before, after, null, -1);
            var versions = random.nextInt(4) == 0 ? List.of(after, before) : List.of(before, after);
            var repair = random.nextInt(4) == 0
                    ? null
                    : new Repair(versions.getLast(), Kind.pick(Repair.OVERSIGHTS, random));
            int setting = random.nextInt(10) == 0 ? random.nextInt(SETTINGS.size()) : -1;
            return new Case(seed, edits, versions.getFirst(), versions.getLast(), repair, setting);
        }

        String source() {
            return Source.of("Before" + seed, before, "1.0.0") + Source.of("After" + seed, after, "1.1.0");
        }

        MessageFormat laterFormat() {
            var format = setting < 0
                    ? USUAL
                    : CloudEventsJson.with(
                            SETTINGS.get(setting).apply(JsonMapper.builder()).build(), Limits.DEFAULT);
            return repair == null
                    ? format
                    : format.upcasting(List.of(Upcaster.to(Source.TYPE, "1.1.0", repair::apply)));
        }

        boolean isModelled() {
            return setting < 0 && edits.stream().noneMatch(Edit::isUnmodelled);
        }
    }

    /** One version of the application. */
    private record Side(MessageType type, MessageFormat format) {

        static Side of(Class<?> record, MessageFormat format) {
            return new Side(MessageTypes.of(record).all().iterator().next(), format);
        }

        /** Returns random messages that this version can write and read itself. */
        List<String> messages(Random random) throws ReflectiveOperationException {
            var messages = new ArrayList<String>();
            for (int i = 0; i < MESSAGES; i++) {
                var value = Values.of(type.dataClass(), random);
                try {
                    var text = format.encrypting(new Reversible()).encodeData(value);
                    if (refusal(text, this, true) == null) messages.add(text);
                } catch (IllegalArgumentException | ConfigurationException e) {
                    log.debug("value is refused, so no message has it: {}", e.toString());
                }
            }
            return messages;
        }

        Record read(String text, Side writer, boolean hasKey) {
            return (hasKey ? format.encrypting(new Reversible()) : format)
                    .decodeData(text, type, writer.type.dataschema().toString());
        }

        @Nullable
        String refusal(String text, Side writer, boolean hasKey) {
            try {
                read(text, writer, hasKey);
                return null;
            } catch (InvalidMessageException e) {
                return e.getMessage() + " in " + text;
            }
        }
    }

    /** A cipher that hides nothing. */
    private static final class Reversible implements PersonalCipher {

        private static final String BEGINNING = MARK + "AQ";

        @Override
        public String encrypt(String person, String member, String value) {
            return BEGINNING + Base64.getUrlEncoder().withoutPadding().encodeToString(value.getBytes(UTF_8));
        }

        @Override
        public @Nullable String decrypt(Set<String> neighbours, String member, String encrypted) {
            return encrypted.startsWith(BEGINNING)
                    ? new String(Base64.getUrlDecoder().decode(encrypted.substring(BEGINNING.length())), UTF_8)
                    : null;
        }
    }

    @Test
    void a_passed_contract_change_is_readable() throws IOException, ReflectiveOperationException {
        int first = Integer.getInteger("tidings.seed", 0);
        for (int batch = 0; batch < Integer.getInteger("tidings.cases", 1); batch++) {
            int start = first + batch * BATCH;
            var cases = IntStream.range(start, start + BATCH).mapToObj(Case::of).toList();
            var classes = Source.compile(cases.stream().map(Case::source).collect(Collectors.joining()));
            for (var each : cases) {
                var before = Side.of(classes.loadClass("Before" + each.seed() + "$Made"), USUAL);
                var after = Side.of(classes.loadClass("After" + each.seed() + "$Made"), each.laterFormat());
                outcomes.merge(check(each, before, after), 1, Integer::sum);
            }
            log.info("checked, seeds={}..{} outcomes={}", first, start + BATCH - 1, outcomes);
        }

        assertThat(faults).isEmpty();
        assertThat(outcomes).containsKeys("passed", "acknowledged", "refused");
    }

    private String check(Case change, Side before, Side after) throws ReflectiveOperationException {
        var contracts = ContractFolder.at(directory.resolve(String.valueOf(change.seed())));
        var later = after.type().dataClass();
        if (!passes(() -> contracts.accept(USUAL, before.type().dataClass()))) return "no contract";
        if (!passes(() -> contracts.verify(USUAL, before.type().dataClass()))) {
            if (change.isModelled()) fault(change, "an unchanged type fails");
            return "no contract";
        }
        boolean isAccepted = passes(() -> contracts.accept(after.format(), later));
        if (!isAccepted && !passes(() -> contracts.acknowledge(after.format(), later))) return "refused";
        var versions = contracts.versions(Source.TYPE);
        var announced = Contract.of(before.type(), USUAL);
        if (isAccepted || Readability.of(versions.getLast(), announced) instanceof Readability.Fine)
            requireOldReaderReads(change, before, after);
        if (!passes(() -> contracts.verify(after.format(), later))) {
            boolean isRepaired =
                    change.repair() != null && change.repair().forgets().equals("nothing");
            if (isRepaired && change.isModelled()) fault(change, "a complete upcaster fails");
            return "refused";
        }
        if (isAccepted || change.isModelled()) requireNewReaderReads(change, before, after);
        return isAccepted ? "passed" : "acknowledged";
    }

    private void requireNewReaderReads(Case change, Side before, Side after) throws ReflectiveOperationException {
        for (var message : before.messages(new Random(change.seed())))
            for (boolean hasKey : List.of(true, false)) {
                var refusal = after.refusal(message, before, hasKey);
                if (refusal == null) continue;
                fault(change, "the new reader, hasKey=" + hasKey + ": " + refusal);
                return;
            }
    }

    private void requireOldReaderReads(Case change, Side before, Side after) throws ReflectiveOperationException {
        for (var message : after.messages(new Random(change.seed()))) {
            var refusal = before.refusal(message, after, false);
            if (refusal == null && Values.isUnexpectedlyErased(before.read(message, after, false)))
                refusal = "an erased text in " + message;
            if (refusal == null) continue;
            fault(change, "the old reader: " + refusal);
            return;
        }
    }

    private void fault(Case change, String what) {
        var forgets = change.repair() == null
                ? "no upcaster"
                : "upcaster forgets " + change.repair().forgets();
        var fault = "seed " + change.seed() + " " + change.edits() + ", " + forgets + ", setting " + change.setting()
                + ": " + what + "\n" + change.source();
        log.error(fault);
        faults.add(fault);
    }

    private static boolean passes(Runnable check) {
        try {
            check.run();
            return true;
        } catch (ContractException | ConfigurationException e) {
            return false;
        }
    }
}
