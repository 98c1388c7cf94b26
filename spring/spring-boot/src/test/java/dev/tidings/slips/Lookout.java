package dev.tidings.slips;

import dev.tidings.EventType;
import dev.tidings.spring.Subscribe;

/** Lacks {@code @Component}. */
public class Lookout {

    @EventType("whale.sighted")
    public record WhaleSighted(String name) {}

    @Subscribe(queue = "lookout.queue")
    void call(WhaleSighted whale) {}
}
