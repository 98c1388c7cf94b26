package dev.tidings.operations.sample;

import java.time.Duration;

/** How long a viewer waits for a server if the sample is not current. With a current sample, nobody waits. */
public record Patience(Duration usually, Duration afterAction) {

    /** A page asks again by itself. After an action it waits longer, because it must show the effect. */
    public static final Patience OF_PAGE = new Patience(Duration.ofMillis(200), Duration.ofSeconds(3));

    /** A program asks once. */
    public static final Patience OF_PROGRAM = new Patience(Duration.ofSeconds(5), Duration.ofSeconds(5));
}
