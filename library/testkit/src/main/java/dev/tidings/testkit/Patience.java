package dev.tidings.testkit;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that sets Awaitility's default timeout from the configuration parameter {@value #PARAMETER}.
 * Without the parameter, it changes nothing.
 *
 * <p>JUnit registers it automatically if {@code junit.jupiter.extensions.autodetection.enabled} is true.
 */
public final class Patience implements BeforeAllCallback {

    /** The configuration parameter: the timeout in seconds. */
    public static final String PARAMETER = "tidings.patience.seconds";

    /**
     * The time limit of a contract suite for one condition. Only an implementation that hangs reaches it. Default: two
     * minutes. The system property {@value #PARAMETER} sets another limit.
     */
    public static final Duration OF_CONTRACTS = Duration.ofSeconds(Long.getLong(PARAMETER, 120));

    /** The time limit for one case of a contract suite, in seconds. */
    public static final long LONGEST_CASE = 900;

    @Override
    public void beforeAll(ExtensionContext context) {
        context.getConfigurationParameter(PARAMETER, Long::valueOf)
                .ifPresent(seconds -> Awaitility.setDefaultTimeout(Duration.ofSeconds(seconds)));
    }
}
