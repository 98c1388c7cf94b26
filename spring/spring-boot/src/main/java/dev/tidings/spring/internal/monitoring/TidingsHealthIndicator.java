package dev.tidings.spring.internal.monitoring;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/** {@link TidingsHealth} for Spring Boot 4. */
public final class TidingsHealthIndicator implements HealthIndicator {

    public static final Status ATTENTION = new Status(TidingsHealth.ATTENTION);

    private final TidingsHealth health;

    TidingsHealthIndicator(TidingsHealth health) {
        this.health = health;
    }

    @Override
    public Health health() {
        var report = health.report();
        return Health.status(report.status()).withDetails(report.details()).build();
    }
}
