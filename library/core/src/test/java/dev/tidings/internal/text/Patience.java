package dev.tidings.internal.text;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The {@code Patience} of the testkit, for tests of core. Core cannot use the testkit, which depends on it. */
public final class Patience implements BeforeAllCallback {

    @Override
    public void beforeAll(ExtensionContext context) {
        context.getConfigurationParameter("tidings.patience.seconds", Long::valueOf)
                .ifPresent(seconds -> Awaitility.setDefaultTimeout(Duration.ofSeconds(seconds)));
    }
}
