package dev.tidings.embedded;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The same as the testkit's {@code Patience}. This module does not use the testkit. */
public final class Patience implements BeforeAllCallback {

    @Override
    public void beforeAll(ExtensionContext context) {
        context.getConfigurationParameter("tidings.patience.seconds", Long::valueOf)
                .ifPresent(seconds -> Awaitility.setDefaultTimeout(Duration.ofSeconds(seconds)));
    }
}
