package dev.tidings.contracts;

import dev.tidings.contracts.Witnesses.Weight;
import dev.tidings.contracts.Witnesses.Witness;
import dev.tidings.json.internal.JsonBytes;
import dev.tidings.spi.InvalidMessageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The proof that a record reads the messages of one accepted version: it reads their {@link Witnesses} with the real
 * binder and the real upcasters.
 *
 * @param accepted the version that wrote the messages
 * @param hasKey whether the reader decrypts personal data, as the owner of the type does
 */
record Trial(Contract accepted, Wire wire, boolean hasKey) {

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    /** No upcaster applies to messages of this version. */
    private static final String LAST_VERSION = "999999999.0.0";

    /** The words of a refusal that say that the data had the right form. */
    private static final String BY_CONSTRUCTOR = "refused by its constructor";

    /**
     * Returns the reason of each refusal, by {@link Witness#shows}.
     *
     * @param samples data of the accepted version that the record reads
     * @param never lists the values that no message has, one in each line; need not exist
     */
    Map<String, String> refusals(Contract reader, List<String> samples, Path never) {
        if (accepted.version().equals(reader.version()) && accepted.isSameAs(reader)) return Map.of();
        var writer = accepted.described();
        var differences = Fit.differences(writer, reader.described(), hasKey);
        var alike = new LinkedHashMap<String, List<Witness>>();
        for (var sample : bases(samples))
            for (var witness : Witnesses.of(sample, writer, differences, hasKey))
                alike.computeIfAbsent(witness.shows(), shows -> new ArrayList<>())
                        .add(witness);
        linesOf(never).forEach(alike::remove);
        boolean isExact = writer.isComplete() && !Unrecorded.hasUnmodelled(writer);
        var refusals = new LinkedHashMap<String, String>();
        alike.forEach((shows, witnesses) -> {
            var refusal = refusalOf(witnesses, isExact);
            if (refusal != null) refusals.put(shows, refusal);
        });
        return refusals;
    }

    private static List<String> linesOf(Path file) {
        if (!Files.exists(file)) return List.of();
        try {
            return JsonBytes.textOf(Files.readAllBytes(file))
                    .lines()
                    .map(String::strip)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new ContractException(List.of(file + " " + e.getMessage()));
        } catch (IOException e) {
            throw new ContractException(List.of(file + " cannot be read: " + e));
        }
    }

    private List<JsonNode> bases(List<String> samples) {
        var bases = new LinkedHashSet<JsonNode>();
        for (var sample : samples) bases.add(JSON.readTree(sample));
        var full = hasKey ? Example.decrypted(accepted.described()) : Example.full(accepted.described());
        if (bases.isEmpty() || refusalOf(full, accepted.version()) == null) bases.add(full);
        return List.copyOf(bases);
    }

    /**
     * Judges the witnesses that show the same value. Real samples take precedence over invented values.
     *
     * @param isExact whether the schema allows only values that the accepted version can write
     */
    private @Nullable String refusalOf(List<Witness> alike, boolean isExact) {
        boolean hasReal = alike.stream().anyMatch(witness -> !witness.isInvented());
        boolean isRead = false;
        String unproven = null;
        for (var witness : alike) {
            if (hasReal && witness.isInvented()) continue;
            var refusal = refusalOf(witness.data(), accepted.version());
            if (refusal == null) isRead = true;
            else if (!refusal.contains(BY_CONSTRUCTOR)) {
                if (isExact || witness.weight() != Weight.PROBE || isDueToUpcaster(witness, refusal)) return refusal;
            } else if (witness.weight() == Weight.PROOF) unproven = refusal;
        }
        return isRead ? null : unproven;
    }

    private boolean isDueToUpcaster(Witness witness, String refusal) {
        return !refusal.equals(refusalOf(witness.data(), LAST_VERSION));
    }

    private @Nullable String refusalOf(JsonNode data, String version) {
        try {
            wire.read(data.toString(), version);
            return null;
        } catch (InvalidMessageException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
