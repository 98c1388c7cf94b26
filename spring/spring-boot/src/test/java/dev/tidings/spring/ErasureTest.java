package dev.tidings.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Personal;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.sailors.SailorNamed;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.transaction.support.TransactionOperations;

/** A Spring transaction keeps its key for a person from one call to the next. */
class ErasureTest {

    private static final int POOL = 4;
    private static final StreamId CREW = StreamId.of("crew", "jason");

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void a_name_that_was_read_before_the_erasure_gets_no_new_key() {
        var repeating = new Decider<String, String, SailorNamed>(
                "", (sailor, name) -> List.of(new SailorNamed(sailor, name)), (name, named) -> named.name());
        database.under(harbour.application(), POOL)
                .withPropertyValues("tidings.personal-data.master-keys=AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=")
                .withPropertyValues("tidings.scan-packages=dev.tidings.sailors")
                .run(context -> {
                    var events = context.getBean(Tidings.class).events();
                    var tx = context.getBean(Transaction.class);
                    var transactions = context.getBean(TransactionOperations.class);
                    var named = List.of(new SailorNamed("jason", "Jason"));
                    transactions.executeWithoutResult(status -> events.append(tx, CREW, ExpectedVersion.any(), named));

                    transactions.executeWithoutResult(status -> {
                        var repeated = events.handle(tx, repeating, CREW, "jason");
                        events.erasePerson(tx, "jason");
                        events.append(tx, CREW, ExpectedVersion.any(), repeated);
                    });
                    transactions.executeWithoutResult(status -> events.append(tx, CREW, ExpectedVersion.any(), named));

                    assertThat(events.read(CREW, 0, 10))
                            .extracting(event -> ((SailorNamed) event.data()).name())
                            .containsExactly(Personal.ERASED, Personal.ERASED, Personal.ERASED, "Jason");
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_name_from_a_plain_read_gets_no_new_key(boolean hasWrittenBefore) {
        var sailor = "orpheus-" + hasWrittenBefore;
        var stream = StreamId.of("crew", sailor);
        database.under(harbour.application(), POOL + 1)
                .withPropertyValues("tidings.personal-data.master-keys=AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=")
                .withPropertyValues("tidings.scan-packages=dev.tidings.sailors")
                .run(context -> {
                    var tidings = context.getBean(Tidings.class);
                    var events = tidings.events();
                    var tx = context.getBean(Transaction.class);
                    var transactions = context.getBean(TransactionOperations.class);
                    var named = List.of(new SailorNamed(sailor, "Orpheus"));
                    transactions.executeWithoutResult(
                            status -> events.append(tx, stream, ExpectedVersion.any(), named));

                    transactions.executeWithoutResult(status -> {
                        if (hasWrittenBefore) tx.cancel("nothing");
                        var read = (SailorNamed)
                                events.read(stream, 0, 1).getFirst().data();
                        CompletableFuture.runAsync(
                                        () -> tidings.inTransaction(other -> events.erasePerson(other, sailor)))
                                .join();
                        events.append(tx, stream, ExpectedVersion.any(), List.of(read));
                    });
                    transactions.executeWithoutResult(
                            status -> events.append(tx, stream, ExpectedVersion.any(), named));

                    assertThat(events.read(stream, 0, 10))
                            .extracting(event -> ((SailorNamed) event.data()).name())
                            .containsExactly(Personal.ERASED, Personal.ERASED, "Orpheus");
                });
    }
}
