package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.PossibleAuthenticationFailureException;
import com.rabbitmq.client.ShutdownSignalException;
import java.net.ConnectException;
import java.util.concurrent.TimeoutException;

/** The reason of a client's failure, for people. The client's own messages are often empty. */
final class Reason {

    private Reason() {}

    static String of(Throwable failure) {
        return switch (failure) {
            case ShutdownSignalException signal -> of(signal);
            case CertificateLoginException refused -> String.valueOf(refused.getMessage());
            case AuthenticationFailureException refused -> "user or password refused";
            case PossibleAuthenticationFailureException lost ->
                lost.getCause() instanceof ShutdownSignalException signal && signal.getReason() != null
                        ? "login refused: " + of(signal)
                        : "the connection was lost during the login";
            case ConnectException refused -> "nothing answers";
            case TimeoutException slow -> "no answer in time";
            default ->
                failure.getCause() == null
                        ? failure.getClass().getSimpleName() + ": " + failure.getMessage()
                        : of(failure.getCause());
        };
    }

    private static String of(ShutdownSignalException signal) {
        return switch (signal.getReason()) {
            case AMQP.Channel.Close close -> close.getReplyCode() + " " + close.getReplyText();
            case AMQP.Connection.Close close -> close.getReplyCode() + " " + close.getReplyText();
            case null, default ->
                signal.getCause() == null ? String.valueOf(signal.getMessage()) : of(signal.getCause());
        };
    }
}
