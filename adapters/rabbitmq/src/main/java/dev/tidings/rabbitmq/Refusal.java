package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.ChannelContinuationTimeoutException;
import com.rabbitmq.client.PossibleAuthenticationFailureException;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.BrokerCondition;
import java.security.cert.CertificateException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The broker's refusal of one request. A lost connection is not a refusal, because the request had no answer.
 *
 * @param code AMQP's reply code; 0 if the broker did not answer the request although the connection works
 * @param reason the broker's reason
 */
record Refusal(int code, String reason) {

    /** AMQP's classes of the methods that declare and consume. */
    private static final int EXCHANGE = 40;

    private static final int QUEUE = 50;
    private static final int BASIC = 60;

    static final int NO_ANSWER = 0;

    /**
     * Returns the refusal of a request on a separate channel. The broker closes that channel. For some faults it closes
     * the connection, and names the class of the refused method.
     *
     * @return null if the failure says nothing about the request
     */
    static @Nullable Refusal of(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof ChannelContinuationTimeoutException)
                return new Refusal(NO_ANSWER, "the broker did not answer in time");
            if (each instanceof NoChannelException) return new Refusal(NO_ANSWER, String.valueOf(each.getMessage()));
            if (each instanceof DeclarationProbe.UnfitException)
                return new Refusal(AMQP.PRECONDITION_FAILED, String.valueOf(each.getMessage()));
            if (!(each instanceof ShutdownSignalException signal)) continue;
            if (signal.getReason() instanceof AMQP.Channel.Close close)
                return new Refusal(close.getReplyCode(), Reason.of(signal));
            if (signal.getReason() instanceof AMQP.Connection.Close close
                    && Arrays.asList(EXCHANGE, QUEUE, BASIC).contains(close.getClassId()))
                return new Refusal(close.getReplyCode(), Reason.of(signal));
        }
        return null;
    }

    /**
     * Returns a condition if the broker answers but refuses the login.
     *
     * @param about the connection
     * @return null if the connection failed for another reason
     */
    static @Nullable BrokerCondition ofConnection(String about, Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            var remedy = remedy(each);
            if (remedy != null) return new BrokerCondition(about, Reason.of(each), remedy);
        }
        return null;
    }

    private static @Nullable String remedy(Throwable failure) {
        return switch (failure) {
            case CertificateLoginException refused -> refused.remedy();
            case AuthenticationFailureException refused ->
                "Correct user and password in the broker's address, or the user on the broker. The user guest can"
                        + " only connect from the broker's own machine";
            // RabbitMQ always answers a login. Without an answer, the connection was lost.
            case PossibleAuthenticationFailureException refused
            when refused.getCause() instanceof ShutdownSignalException signal
                    && signal.getReason() instanceof AMQP.Connection.Close ->
                "Correct user, password and vhost in the broker's address, and give the user permissions on the vhost";
            case ShutdownSignalException signal
            when signal.getReason() instanceof AMQP.Connection.Close close
                    && (close.getReplyCode() == AMQP.NOT_ALLOWED
                            || close.getReplyCode() == AMQP.ACCESS_REFUSED
                            || close.getReplyCode() == AMQP.INVALID_PATH) ->
                "Correct the vhost in the broker's address, or create it on the broker and give the user permissions";
            case CertificateException untrusted ->
                "Add the broker's certificate to the JVM's trust store, or to your own. It must name the host";
            default -> null;
        };
    }
}
