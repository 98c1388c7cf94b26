package dev.tidings.contracts;

import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The accepted contracts of a service, as files beside its code: {@code contracts/user.created/1.2.0.json}, with sample
 * data in {@code 1.2.0.samples}. All versions are kept, so the check needs neither a server nor git.
 */
public final class ContractFolder {

    private static final String ACCEPT = "tidings.contracts";
    private static final String SUFFIX = ".json";
    private static final Pattern VERSION = Pattern.compile("(?i)\\d+\\.\\d+\\.\\d+\\.json");

    private final Path folder;

    private ContractFolder(Path folder) {
        this.folder = folder;
    }

    /** @param folder need not exist yet */
    public static ContractFolder at(Path folder) {
        return new ContractFolder(folder);
    }

    /**
     * Compares records with their accepted contracts. Call it in a test, so that the build fails if a change breaks
     * another service.
     *
     * <p>With the system property {@code tidings.contracts=accept} it {@linkplain #accept accepts} the current
     * contracts instead. With {@code acknowledge} it also accepts those that need a {@linkplain #acknowledge decision}.
     *
     * @param format the application's format with its upcasters, from {@link CloudEventsJson}
     * @param types records that the application publishes, or sealed interfaces of such records
     * @throws ContractException if there is a problem; lists all of them, each with an example and a remedy
     */
    public void verify(MessageFormat format, Class<?>... types) {
        verify(format, MessageTypes.of(types));
    }

    private void verify(MessageFormat format, MessageTypes types) {
        var wanted = System.getProperty(ACCEPT, "");
        if (wanted.equals("accept") || wanted.equals("acknowledge")) {
            accept(format, types, wanted.equals("acknowledge"));
            return;
        }
        var mapper = CloudEventsJson.dataMapper(format);
        var problems = new ArrayList<String>();
        for (var type : sorted(types)) problems.addAll(problemsOf(Contract.of(type, mapper), type, format));
        for (var accepted : latest()) if (types.named(accepted.type()) == null) problems.add(Report.gone(accepted));
        if (!problems.isEmpty()) throw new ContractException(problems);
    }

    /**
     * Writes the current contracts of records, with samples of their data. Existing contracts do not change; one of
     * an earlier release gets the facts that it lacks.
     *
     * @throws ContractException if a record has changed without a new version, or if the change breaks another service
     */
    public void accept(MessageFormat format, Class<?>... types) {
        accept(format, MessageTypes.of(types), false);
    }

    /**
     * Also accepts changes that need a person's decision, and records the decision in the files.
     *
     * @throws ContractException if a record has changed without a new version
     */
    public void acknowledge(MessageFormat format, Class<?>... types) {
        accept(format, MessageTypes.of(types), true);
    }

    private void accept(MessageFormat format, MessageTypes types, boolean acknowledges) {
        var mapper = CloudEventsJson.dataMapper(format);
        for (var type : sorted(types)) accept(Contract.of(type, mapper), type, format, acknowledges);
    }

    private static List<MessageType> sorted(MessageTypes types) {
        return types.all().stream()
                .sorted(Comparator.comparing(MessageType::name))
                .toList();
    }

    /**
     * Compares records with the contracts of the service that owns their types. Other services have their own records
     * for these types, with only the components that they need.
     *
     * @param format the application's format with its upcasters
     * @param types events and replies that the application reads, and commands that it sends
     * @throws ContractException if there is a problem; lists all of them
     */
    public void verifyUse(MessageFormat format, Class<?>... types) {
        var mapper = CloudEventsJson.dataMapper(format);
        var problems = new ArrayList<String>();
        for (var type : sorted(MessageTypes.of(types))) {
            var accepted = versions(type.name());
            if (accepted.isEmpty()) {
                problems.add(type.name() + " has no accepted contract in " + folder + ". Its owner must accept one.");
                continue;
            }
            var theirs = accepted.getLast();
            var ours = Contract.of(type, mapper);
            boolean isSent = type.kind() == MessageType.Kind.COMMAND;
            var misfits = isSent
                    ? Fit.misfits(ours.described(), theirs.described())
                    : Fit.misfits(theirs.described(), ours.described());
            if (!ours.takesSameWayAs(theirs)) problems.add(Report.way(ours, theirs));
            if (!misfits.isEmpty()) problems.add(Report.use(ours, theirs, isSent, misfits));
            else if (!isSent) problems.addAll(unreadable(accepted, ours, type, format, false));
            var doubts = isSent ? Doubt.ofSender(ours, accepted) : Doubt.newTo(ours, theirs, accepted);
            if (misfits.isEmpty() && !doubts.isEmpty()) problems.add(Report.doubtfulUse(ours, theirs, doubts));
        }
        if (!problems.isEmpty()) throw new ContractException(problems);
    }

    private List<String> problemsOf(Contract now, MessageType type, MessageFormat format) {
        var earlier = versions(now.type());
        if (earlier.isEmpty())
            return List.of(now.type() + " has no accepted contract. Look at the record, then run the test with -D"
                    + ACCEPT + "=accept.");
        var problems = new ArrayList<String>();
        var latest = earlier.getLast();
        var verdict = Verdict.of(earlier, now);
        var least = Version.of(latest.version()).after(verdict.change());
        var version = Version.of(now.version());
        if (verdict.change() == Change.MAJOR) problems.add(Report.major(now, verdict));
        else if (version.compareTo(least) < 0) problems.add(Report.version(now, latest, least, verdict));
        else if (!latest.version().equals(now.version()))
            problems.add(now.type() + " " + now.version() + " is not accepted yet. Run the test with -D" + ACCEPT
                    + "=accept.");
        problems.addAll(unreadable(earlier, now, type, format, true));
        if (problems.isEmpty()) Unrecorded.warnOf(latest, now);
        return problems;
    }

    /** Reads the samples of each version. If they pass, reads a message for each value that the version allows. */
    private List<String> unreadable(
            List<Contract> earlier, Contract now, MessageType type, MessageFormat format, boolean hasKey) {
        var problems = unreadableSamples(earlier, type, format);
        if (!problems.isEmpty()) return problems;
        for (var contract : earlier) {
            var samples = files(samples(contract)).stream()
                    .map(sample -> read(sample))
                    .toList();
            var never = fileOf(contract).resolveSibling(contract.version() + ".never");
            var refusals = new Trial(contract, new Wire(type, format), hasKey).refusals(now, samples, never);
            if (!refusals.isEmpty())
                problems.add(Report.unreadable(
                        contract, refusals, folder.relativize(samples(contract)), folder.relativize(never)));
        }
        return problems;
    }

    /** Reads the samples too, because a constructor may refuse data that the schema allows. */
    private List<String> unreadableSamples(List<Contract> earlier, MessageType type, MessageFormat format) {
        var problems = new ArrayList<String>();
        for (var contract : earlier)
            for (var sample : files(samples(contract))) {
                try {
                    Wire.read(read(sample), contract, type, format);
                } catch (InvalidMessageException e) {
                    problems.add("Messages of " + contract.type() + " " + contract.version()
                            + " may still wait, and this record cannot read them: " + e.getMessage() + ". Sample: "
                            + folder.relativize(sample) + ". Add an upcaster from " + contract.version() + ".");
                }
            }
        return problems;
    }

    private void accept(Contract now, MessageType type, MessageFormat format, boolean acknowledges) {
        var earlier = versions(now.type());
        if (!earlier.isEmpty()
                && earlier.getLast().version().equals(now.version())
                && earlier.getLast().isSameAs(now)) {
            var completed = Unrecorded.completed(earlier.getLast(), now, acknowledges);
            if (completed != null) write(fileOf(now), ContractFiles.text(completed));
            return;
        }
        if (Files.exists(fileOf(now)))
            throw new ContractException(List.of(now.type() + " " + now.version()
                    + " is already accepted, but the record has changed since. Give it the next version."));
        var decisions = decisions(earlier, now);
        if (!decisions.isEmpty() && !acknowledges) throw new ContractException(decisions);
        var samples = samplesOf(now, type, format);
        if (samples.isEmpty() && files(samples(now)).isEmpty())
            throw new ContractException(
                    List.of(type.dataClass().getSimpleName() + " refuses the samples that Tidings generates: "
                            + refusalOf(text(Example.smallest(now.described())), now, type, format)
                            + ". Write the data of one valid message to "
                            + samples(now).resolve("sample.json") + ", then accept again."));
        write(fileOf(now), ContractFiles.text(now.acknowledging(decisions)));
        samples.forEach((name, sample) -> write(samples(now).resolve(name), sample + "\n"));
    }

    /** @return the decisions that a person must make before this version is accepted */
    private static List<String> decisions(List<Contract> earlier, Contract now) {
        if (earlier.isEmpty()) {
            var doubts = Focus.doubts(now);
            return doubts.isEmpty() ? List.of() : List.of(Report.unfocused(now, doubts));
        }
        var verdict = Verdict.of(earlier, now);
        var latest = earlier.getLast();
        var least = Version.of(latest.version()).after(verdict.change());
        if (verdict.change() == Change.MAJOR) return List.of(Report.major(now, verdict));
        if (Version.of(now.version()).compareTo(least) < 0)
            throw new ContractException(List.of(Report.version(now, latest, least, verdict)));
        return verdict.warnings().isEmpty() ? List.of() : List.of(Report.doubtful(now, verdict));
    }

    private static Map<String, String> samplesOf(Contract contract, MessageType type, MessageFormat format) {
        var shape = contract.described();
        var samples = new LinkedHashMap<String, String>();
        samples.put("full.json", text(Example.full(shape)));
        samples.put("smallest.json", text(Example.smallest(shape)));
        samples.values().removeIf(sample -> refusalOf(sample, contract, type, format) != null);
        var full = samples.get("full.json");
        var written = full == null || !Unrecorded.hasUnmodelled(shape) ? null : new Wire(type, format).rewritten(full);
        if (written != null) samples.put("written.json", written);
        return samples;
    }

    private static String text(JsonNode sample) {
        return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(sample);
    }

    /** @return null if the record reads the sample */
    private static @Nullable String refusalOf(
            String sample, Contract contract, MessageType type, MessageFormat format) {
        try {
            Wire.read(sample, contract, type, format);
            return null;
        } catch (InvalidMessageException e) {
            return String.valueOf(e.getMessage()); // the record is stricter than the schema
        }
    }

    /**
     * Compares two accepted versions of a type.
     *
     * @return null if one of them does not exist
     */
    public @Nullable Verdict compare(String type, String from, String to) {
        var versions = versions(type);
        var before =
                versions.stream().filter(each -> each.version().equals(from)).findAny();
        var after = versions.stream().filter(each -> each.version().equals(to)).findAny();
        return before.isEmpty() || after.isEmpty() ? null : Verdict.of(List.of(before.get()), after.get());
    }

    /** Returns the latest accepted contract of each type, sorted by type. */
    public List<Contract> latest() {
        if (!Files.isDirectory(folder)) return List.of();
        try (Stream<Path> types = Files.list(folder)) {
            return types.filter(Files::isDirectory)
                    .sorted()
                    .map(type -> versions(type.getFileName().toString()))
                    .filter(versions -> !versions.isEmpty())
                    .map(List::getLast)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the accepted versions of a type, the latest last. */
    public List<Contract> versions(String type) {
        return files(folder.resolve(type)).stream()
                .filter(file -> VERSION.matcher(file.getFileName().toString()).matches())
                .map(file -> ContractFiles.contract(folder, file))
                .sorted(Comparator.comparing(contract -> Version.of(contract.version())))
                .toList();
    }

    private Path fileOf(Contract contract) {
        return folder.resolve(contract.type()).resolve(contract.version() + SUFFIX);
    }

    private Path samples(Contract contract) {
        return folder.resolve(contract.type()).resolve(contract.version() + ".samples");
    }

    private static List<Path> files(Path directory) {
        if (!Files.isDirectory(directory)) return List.of();
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> Files.isRegularFile(file) && !ContractFiles.isForeign(file))
                    .sorted()
                    .collect(Collectors.toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String read(Path sample) {
        return ContractFiles.sample(folder, sample);
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
