package dev.tidings.resilience4j;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Copy of the testkit's {@code Patience}, because this module does not depend on the testkit. */
public final class Patience implements BeforeAllCallback {

    @Override
    public void beforeAll(ExtensionContext context) {
        context.getConfigurationParameter("tidings.patience.seconds", Long::valueOf)
                .ifPresent(seconds -> Awaitility.setDefaultTimeout(Duration.ofSeconds(seconds)));
    }
}
