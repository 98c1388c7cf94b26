package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ChannelContinuationTimeoutException;
import com.rabbitmq.client.PossibleAuthenticationFailureException;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The meaning of the client's exceptions: which are refusals, and how they read. */
class RefusalTest {

    private static final int CONNECTION = 10;
    private static final int QUEUE = 50;

    @Test
    void a_connection_closed_over_a_request_refuses_it() {
        assertThat(Refusal.of(new IOException(closed(530, QUEUE)))).isEqualTo(new Refusal(530, "530 no"));
    }

    @Test
    void a_broker_that_shuts_down_refuses_nothing() {
        var shutdown = new IOException(closed(AMQP.CONNECTION_FORCED, 0));

        assertThat(Refusal.of(shutdown)).isNull();
        assertThat(Refusal.ofConnection("it", shutdown)).isNull();
    }

    @Test
    void a_request_without_an_answer_has_no_code() {
        var slow = new ChannelContinuationTimeoutException(
                new TimeoutException(), "channel", 1, new AMQP.Queue.Declare.Builder().build());

        assertThat(Refusal.of(slow)).isEqualTo(new Refusal(Refusal.NO_ANSWER, "the broker did not answer in time"));
    }

    @ParameterizedTest
    @ValueSource(ints = {AMQP.NOT_ALLOWED, AMQP.ACCESS_REFUSED, AMQP.INVALID_PATH})
    void a_refused_vhost_has_its_own_remedy(int code) {
        assertThat(Refusal.ofConnection("it", new IOException(closed(code, CONNECTION))))
                .asString()
                .contains(code + " no", "Correct the vhost");
    }

    @Test
    void a_close_during_the_login_refuses_the_login() {
        var failure = new PossibleAuthenticationFailureException(closed(AMQP.NOT_ALLOWED, CONNECTION));

        assertThat(Refusal.ofConnection("it", failure))
                .asString()
                .contains("login refused: 530 no", "Correct user, password and vhost");
    }

    @Test
    void a_lost_connection_is_named_by_its_cause() {
        var lost = new ShutdownSignalException(true, false, null, null);
        assertThat(Reason.of(lost)).isEqualTo(lost.getMessage());

        lost.initCause(new IOException("Connection reset"));
        assertThat(Reason.of(lost)).isEqualTo("IOException: Connection reset");
    }

    private static ShutdownSignalException closed(int code, int methodClass) {
        var close = new AMQP.Connection.Close.Builder()
                .replyCode(code)
                .replyText("no")
                .classId(methodClass)
                .build();
        return new ShutdownSignalException(true, false, close, null);
    }
}
