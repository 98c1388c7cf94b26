package dev.tidings.rabbitmq;

import com.rabbitmq.client.ConnectionFactory;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The version of amqp-client, by the use that Tidings can make of its internal classes. They change between minor
 * versions, also in meaning, so only versions that the build tests count as known.
 */
enum ClientVersion {

    /** The version of this project. It gets {@link GatheredWrites}. */
    OWN,

    /** An older version that a release of Spring Boot chooses. It gets {@link ReadableHeaders}. */
    OF_SPRING_BOOT,

    /** Tidings uses only the client's API. */
    UNTESTED;

    private static final String OWN_NUMBER = "5.37.1";

    /** Of Spring Boot 3.5, 4.0 and 4.1.2. */
    private static final Set<String> SPRING_BOOT_NUMBERS = Set.of("5.25.0", "5.27.1", "5.30.0");

    private static final Logger log = LoggerFactory.getLogger(ClientVersion.class);

    static final ClientVersion IN_USE =
            of(String.valueOf(new ConnectionFactory().getClientProperties().get("version")));

    static ClientVersion of(String number) {
        if (number.equals(OWN_NUMBER)) return OWN;
        if (SPRING_BOOT_NUMBERS.contains(number)) return OF_SPRING_BOOT;
        log.warn(
                "amqp-client {} is not tested with this Tidings, so only its public API is used. Writes are not"
                        + " gathered, and a message whose headers or size the client cannot take blocks the consuming"
                        + " connection. Use amqp-client {}",
                number,
                OWN_NUMBER);
        return UNTESTED;
    }

    /** Loads no class that extends an internal one, unless the version is known. */
    ConnectionFactory factory() {
        return this == UNTESTED ? new ConnectionFactory() : KnownClientFactory.of(this);
    }
}
