package dev.tidings.shop.order;

import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Settings of order-service.
 *
 * @param patience how long the saga waits for a reply before it repeats the command
 * @param reviewTime how long a large order waits for its review; goods must stay reserved for longer
 */
@Validated
@ConfigurationProperties("order")
record OrderProperties(
        @NotNull @DefaultValue("30s") Duration patience,
        @NotNull @DefaultValue("15m") Duration reviewTime) {

    @AssertTrue(message = "order.patience must be positive")
    boolean isPositive() {
        return patience.isPositive();
    }

    @AssertTrue(message = "order.review-time must be positive")
    boolean isReviewTimePositive() {
        return reviewTime.isPositive();
    }
}
