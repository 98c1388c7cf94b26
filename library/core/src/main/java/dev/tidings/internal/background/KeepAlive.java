package dev.tidings.internal.background;

import java.util.concurrent.CompletableFuture;

/** Keeps the JVM from ending, which all other threads of Tidings allow: they are daemons. Thread-safe. */
public final class KeepAlive {

    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();

    public void start() {
        Thread.ofPlatform().daemon(false).name("tidings-keep-alive").start(stopped::join);
    }

    /** Lets the JVM end, also after a later start. */
    public void stop() {
        stopped.complete(true);
    }
}
