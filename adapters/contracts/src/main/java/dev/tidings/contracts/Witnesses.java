package dev.tidings.contracts;

import dev.tidings.contracts.Shape.Choice;
import dev.tidings.contracts.Shape.Described;
import dev.tidings.contracts.Shape.Fraction;
import dev.tidings.contracts.Shape.Member;
import dev.tidings.contracts.Shape.Opaque;
import dev.tidings.contracts.Shape.Part;
import dev.tidings.contracts.Shape.Reference;
import dev.tidings.contracts.Shape.Sequence;
import dev.tidings.contracts.Shape.Table;
import dev.tidings.contracts.Shape.Text;
import dev.tidings.contracts.Shape.Truth;
import dev.tidings.contracts.Shape.Variants;
import dev.tidings.contracts.Shape.Whole;
import dev.tidings.spi.PersonalCipher;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Messages that an earlier version may have written. Each one differs from a sample in one place: it has a null, a
 * constant, a subtype, the largest number or erased data there. Not thread-safe.
 */
final class Witnesses {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Limits types with very many paths. After this number, each object is varied only at its first path. */
    private static final int MANY = 2_000;

    /** The meaning of a reader's refusal. */
    enum Weight {
        /** The schemas fit here. An upcaster may be at fault, or a schema that allows too much. */
        PROBE,
        /** The schemas differ here. The constructor may refuse the value, because Tidings invented it. */
        EXTREME,
        /** The schemas differ here, and the reader must accept the value. */
        PROOF
    }

    /**
     * One message.
     *
     * @param shows the place and its value, such as {@code $.plan = "TRIAL"}
     * @param isInvented whether the sample lacks this place, so that Tidings invented the values around it
     */
    record Witness(String shows, JsonNode data, Weight weight, boolean isInvented) {}

    /** @param put returns the whole message with another value at this place */
    private record Place(String path, UnaryOperator<JsonNode> put, boolean differs, boolean isInvented) {

        Place in(String step, UnaryOperator<JsonNode> wrap) {
            return new Place(path + step, value -> put.apply(wrap.apply(value)), differs, isInvented);
        }

        Place differing(boolean is) {
            return new Place(path, put, is, isInvented);
        }

        Place invented() {
            return new Place(path, put, differs, true);
        }
    }

    private final Described writer;
    private final Set<String> differences;
    private final boolean hasKey;
    private final List<Witness> all = new ArrayList<>();
    private final List<Shape> within = new ArrayList<>();
    private final Set<Shape> varied = new HashSet<>();

    private Witnesses(Described writer, Set<String> differences, boolean hasKey) {
        this.writer = writer;
        this.differences = differences;
        this.hasKey = hasKey;
    }

    /**
     * @param differences from {@link Fit#differences}
     * @param hasKey whether the reader decrypts personal data
     */
    static List<Witness> of(JsonNode sample, Described writer, Set<String> differences, boolean hasKey) {
        var witnesses = new Witnesses(writer, differences, hasKey);
        witnesses.vary(writer.root(), sample, new Place("$", value -> value, differences.contains(Fit.ROOT), false));
        return witnesses.all;
    }

    private void vary(Part part, JsonNode value, Place at) {
        if (part.nullable()) add(at, NODES.nullNode(), Weight.PROOF);
        if (value.isNull() || value.isMissingNode())
            vary(part.shape(), Example.smallest(part.shape(), writer), at.invented());
        else vary(part.shape(), value, at);
    }

    private void vary(Shape shape, JsonNode value, Place at) {
        switch (shape) {
            case Text text -> {
                if (at.differs() && !text.equals(Text.ENCRYPTED))
                    add(at, Example.smallest(text, writer), Weight.EXTREME);
            }
            case Whole whole -> {
                var largest = new BigInteger(Example.largest(whole));
                add(at, NODES.numberNode(largest), Weight.EXTREME);
                add(at, NODES.numberNode(largest.not()), Weight.EXTREME);
            }
            case Fraction fraction -> {
                add(at, NODES.numberNode(0.5), Weight.EXTREME);
                add(at, NODES.numberNode(largest(fraction)), Weight.EXTREME);
            }
            case Truth truth -> {
                add(at, NODES.booleanNode(true), Weight.PROOF);
                add(at, NODES.booleanNode(false), Weight.PROOF);
            }
            case Choice choice -> {
                for (var constant : new TreeSet<>(choice.constants()))
                    add(at, NODES.stringNode(constant), Weight.PROOF);
            }
            case Sequence sequence -> {
                add(at, NODES.arrayNode(), Weight.EXTREME);
                vary(
                        sequence.element(),
                        value.path(0),
                        at.in("[]", each -> NODES.arrayNode().add(each)));
            }
            case Table table -> varyTable(table, value, at);
            case Reference reference -> entering(reference, () -> varyStructure(reference, value, at));
            case Variants variants -> entering(variants, () -> varyVariants(variants, value, at));
            case Opaque opaque -> add(at, " has a value", value, Weight.PROOF);
        }
    }

    private static BigDecimal largest(Fraction fraction) {
        return new BigDecimal(
                switch (fraction) {
                    case FLOAT -> "3.4e38";
                    case DOUBLE -> "1.7e308";
                    case DECIMAL -> "1e400";
                });
    }

    /** Enters a recursive type twice, because an upcaster may convert only the outer value. */
    private void entering(Shape shape, Runnable vary) {
        boolean isNew = varied.add(shape);
        if (!isNew && (all.size() > MANY || Collections.frequency(within, shape) == 2)) return;
        within.add(shape);
        vary.run();
        within.removeLast();
    }

    private void varyTable(Table table, JsonNode value, Place at) {
        add(at, NODES.objectNode(), Weight.EXTREME);
        var usualKey = Example.smallest(table.key(), writer).asString();
        var key = value.propertyNames().stream().findFirst().orElse(usualKey);
        var entry = value.path(key);
        var keys = table.key() instanceof Choice choice ? new TreeSet<>(choice.constants()) : Set.of(usualKey);
        var content = entry.isMissingNode() ? Example.smallest(table.value().shape(), writer) : entry;
        for (var each : keys)
            add(
                    entry.isMissingNode() ? at.invented() : at,
                    " has the key " + Example.text(each),
                    NODES.objectNode().set(each, content),
                    Weight.EXTREME);
        vary(table.value(), entry, at.in(".*", each -> NODES.objectNode().set(key, each)));
    }

    private void varyVariants(Variants variants, JsonNode value, Place at) {
        variants.byName().forEach((name, structure) -> {
            var place = at.in("<" + name + ">", variant -> variant);
            var kind = NODES.stringNode(name);
            if (value.path(variants.discriminator()).equals(kind)) varyStructure(structure, value, place);
            else {
                var invented = (ObjectNode) Example.smallest(structure, writer);
                varyStructure(structure, invented.set(variants.discriminator(), kind), place.invented());
            }
        });
    }

    private void varyStructure(Reference reference, JsonNode value, Place at) {
        boolean differs = at.differs() || differences.contains(reference.definition());
        add(at.differing(differs), " has a value", value, Weight.PROOF);
        if (!(value instanceof ObjectNode object)) return; // an annotation gives it another form
        writer.structure(reference).members().forEach((name, member) -> {
            var place = at.in("." + name, other -> withFirst(object, name, other))
                    .differing(differences.contains(Fit.place(reference, name)));
            if (member.part().nullable()) add(place, " is missing", NODES.missingNode(), Weight.PROOF);
            varyMember(member, object.path(name), place);
        });
    }

    /** A reader with the key sees the plain value, or the encrypted one after an erasure. */
    private void varyMember(Member member, JsonNode value, Place at) {
        if (member.isPersonal()) add(at, " is erased", Example.smallest(Text.ENCRYPTED, writer), Weight.EXTREME);
        var plain = member.plain();
        boolean isEncrypted = value.isString() && PersonalCipher.isEncrypted(value.asString());
        if (hasKey && plain != null) vary(plain, isEncrypted ? NODES.missingNode() : value, at);
        else vary(member.part(), value, at);
    }

    /** Puts the member first, so that the reader refuses it before a constructor can refuse an invented neighbour. */
    private static JsonNode withFirst(ObjectNode object, String name, JsonNode value) {
        var changed = NODES.objectNode();
        if (!value.isMissingNode()) changed.set(name, value);
        for (var member : object.properties())
            if (!member.getKey().equals(name)) changed.set(member.getKey(), member.getValue());
        return changed;
    }

    private void add(Place at, JsonNode value, Weight weight) {
        add(at, " = " + value, value, weight);
    }

    /** @param weight applies if the schemas differ at this place */
    private void add(Place at, String what, JsonNode value, Weight weight) {
        all.add(new Witness(
                at.path() + what, at.put().apply(value), at.differs() ? weight : Weight.PROBE, at.isInvented()));
    }
}
