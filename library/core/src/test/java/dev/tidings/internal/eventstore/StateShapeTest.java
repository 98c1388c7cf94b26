package dev.tidings.internal.eventstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Personal;
import dev.tidings.eventstore.Snapshots;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The fingerprint decides which stored snapshots stay in use. */
class StateShapeTest {

    record Plain(String id, String name) {}

    record Marked(String id, @Personal(of = "id") String name) {}

    @Test
    void a_state_without_marks_keeps_its_stored_snapshots() throws NoSuchAlgorithmException {
        assertThat(StateShape.of(new Snapshots<>(Plain.class, 1, 1))).isEqualTo(withoutMarks(Plain.class));
    }

    @Test
    void a_new_mark_ends_the_use_of_plain_snapshots() throws NoSuchAlgorithmException {
        assertThat(StateShape.of(new Snapshots<>(Marked.class, 1, 1))).isNotEqualTo(withoutMarks(Marked.class));
    }

    record Box<T>(T content) {}

    record Generic(Box<String> box) {}

    record Bounded(List<? extends Plain> all) {}

    @Test
    void the_components_of_a_generic_record_count() throws NoSuchAlgorithmException {
        var box = Box.class.getName();
        var outer = Generic.class.getName() + " box:" + box + "<java.lang.String> java.lang.String 1";

        assertThat(StateShape.of(new Snapshots<>(Generic.class, 1, 1))).isEqualTo(hash(outer + box + " content:T "));
    }

    @Test
    void the_components_of_a_record_behind_a_wildcard_count() throws NoSuchAlgorithmException {
        var plain = Plain.class.getName();
        var outer = Bounded.class.getName() + " all:java.util.List<? extends " + plain + "> ? extends " + plain + " 1";

        assertThat(StateShape.of(new Snapshots<>(Bounded.class, 1, 1)))
                .isEqualTo(hash(outer + plain + " id:java.lang.String name:java.lang.String "));
    }

    /** Returns the fingerprint that is stored for the record if none of its components is marked. */
    private static String withoutMarks(Class<?> state) throws NoSuchAlgorithmException {
        return hash(state.getName() + " id:java.lang.String name:java.lang.String 1");
    }

    private static String hash(String text) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)), 0, 12);
    }
}
