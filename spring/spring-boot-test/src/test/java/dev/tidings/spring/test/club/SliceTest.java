package dev.tidings.spring.test.club;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import dev.tidings.spring.test.club.Club.MemberJoined;
import dev.tidings.spring.test.club.Club.UserCreated;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.transaction.TestTransaction;

/** A slice runs each test in a transaction, and rolls it back. */
@DataJpaTest
@AutoConfigureTidings
@Import(Members.class)
@Tag("faults")
class SliceTest {

    @Autowired
    Members members;

    @Autowired
    TestMessages messages;

    @Test
    void a_look_at_the_messages_commits_nothing(@Autowired JdbcClient jdbc) {
        var ada = members.join("Ada");
        assertThat(messages.published()).hasSize(1);
        members.join("Grace");
        assertThat(messages.published(MemberJoined.class))
                .extracting(MemberJoined::name)
                .containsExactly("Ada", "Grace");

        TestTransaction.end();

        assertThat(messages.published()).isEmpty();
        assertThat(jdbc.sql("select from member where id = ?")
                        .param(ada)
                        .query()
                        .listOfRows())
                .isEmpty();
    }

    @Test
    void a_transaction_that_cannot_commit_publishes_nothing() {
        assertThatIllegalArgumentException().isThrownBy(() -> members.join(" "));

        assertThat(messages.published()).isEmpty();
    }

    @Test
    void a_message_is_listed_once_before_and_after_its_commit() {
        var joined = new MemberJoined(members.join("Ada"), "Ada");
        assertThat(messages.published()).containsExactly(joined);

        TestTransaction.flagForCommit();
        TestTransaction.end();
        TestTransaction.start();

        assertThat(messages.published()).containsExactly(joined);
    }

    @Test
    void handlers_are_not_run_inside_the_transaction_of_a_test() {
        assertThatIllegalStateException()
                .isThrownBy(() -> messages.deliver(new UserCreated(UUID.randomUUID(), "Ada")))
                .withMessageContainingAll("deliver() cannot run inside a transaction", "NOT_SUPPORTED");
        assertThatIllegalStateException().isThrownBy(messages::awaitHandled);
        assertThatIllegalStateException().isThrownBy(messages::makeDue);
    }

    @Test
    void a_handler_that_the_slice_lacks_is_noticed() {
        TestTransaction.end();

        assertThatIllegalStateException()
                .isThrownBy(() -> messages.deliver(new UserCreated(UUID.randomUUID(), "Ada")))
                .withMessageContainingAll("No queue of this context takes user.events/user.created", "@Import");
    }
}
