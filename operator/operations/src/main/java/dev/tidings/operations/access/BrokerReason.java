package dev.tidings.operations.access;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.PossibleAuthenticationFailureException;
import com.rabbitmq.client.ShutdownSignalException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/** Reasons and remedies for failures of the broker, in plain words. The client's own messages often say little. */
public final class BrokerReason {

    private static final String ADDRESS = "Correct TIDINGS_BROKER_URI.";

    private BrokerReason() {}

    public static String of(Throwable failure) {
        return switch (failure) {
            case ShutdownSignalException signal -> of(signal);
            case AuthenticationFailureException refused -> "user or password refused";
            case PossibleAuthenticationFailureException refused ->
                "connection refused by the broker: wrong user, password or vhost";
            case ConnectException refused -> "nothing answers";
            case UnknownHostException unknown -> "unknown host";
            case SSLException insecure -> "TLS failed: " + insecure.getMessage();
            case TimeoutException slow -> "no answer in time";
            default ->
                failure.getCause() == null
                        ? failure.getClass().getSimpleName() + ": " + failure.getMessage()
                        : of(failure.getCause());
        };
    }

    /** Returns whether the broker answered but refused this user. */
    public static boolean isRefusal(Throwable failure) {
        return switch (failure) {
            case AuthenticationFailureException refused -> true;
            case PossibleAuthenticationFailureException refused -> true;
            case SSLException insecure -> true;
            case ShutdownSignalException signal when signal.getReason() instanceof AMQP.Connection.Close -> true;
            default -> failure.getCause() != null && isRefusal(failure.getCause());
        };
    }

    /** Returns the remedy for a connection that could not be opened. */
    public static String remedy(Throwable failure) {
        return switch (failure) {
            case AuthenticationFailureException refused -> "Correct user and password in TIDINGS_BROKER_URI.";
            case PossibleAuthenticationFailureException refused ->
                "Correct user, password and vhost in TIDINGS_BROKER_URI. The user needs access to the vhost.";
            case ConnectException refused -> "Start the broker, or correct host and port in TIDINGS_BROKER_URI.";
            case UnknownHostException unknown -> "Correct the host in TIDINGS_BROKER_URI.";
            case SSLException insecure ->
                "Trust the certificate: TIDINGS_JAVA_OPTIONS=-Djavax.net.ssl.trustStore=…; it must contain"
                        + " the host name. If the broker has no TLS, use amqp:// in TIDINGS_BROKER_URI.";
            case TimeoutException slow ->
                "Check that this is an AMQP 0-9-1 port and not blocked by a firewall. For TLS, use amqps://.";
            case ShutdownSignalException signal -> ADDRESS;
            default -> failure.getCause() == null ? ADDRESS : remedy(failure.getCause());
        };
    }

    private static String of(ShutdownSignalException signal) {
        return switch (signal.getReason()) {
            case AMQP.Channel.Close close -> close.getReplyText();
            case AMQP.Connection.Close close -> close.getReplyText();
            case null, default ->
                signal.getCause() == null ? String.valueOf(signal.getMessage()) : of(signal.getCause());
        };
    }
}
