package dev.tidings.rabbitmq;

import com.rabbitmq.client.AuthenticationFailureException;
import java.io.IOException;

/** The broker refuses a login by certificate. The client's own exceptions speak of passwords, or name no remedy. */
final class CertificateLoginException extends IOException {

    private static final long serialVersionUID = 1;

    private static final String NOT_OFFERED = "No compatible authentication mechanism";

    private final String remedy;

    private CertificateLoginException(String reason, String remedy) {
        super(reason);
        this.remedy = remedy;
    }

    /** Returns the failure itself if it is not about the login. */
    static Exception explaining(Exception failure) {
        if (failure instanceof AuthenticationFailureException)
            return new CertificateLoginException(
                    "login by certificate refused",
                    "Give the client a certificate that the broker trusts, and create the user that it names. The"
                            + " broker's ssl_cert_login_from selects the name");
        if (String.valueOf(failure.getMessage()).startsWith(NOT_OFFERED))
            return new CertificateLoginException(
                    "the broker offers no login by certificate",
                    "Enable the broker's plug-in rabbitmq_auth_mechanism_ssl, and add EXTERNAL to its auth_mechanisms."
                            + " Or remove auth_mechanism from the broker's address");
        return failure;
    }

    String remedy() {
        return remedy;
    }
}
