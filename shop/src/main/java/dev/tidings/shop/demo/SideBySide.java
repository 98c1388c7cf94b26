package dev.tidings.shop.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Parts that start at the same time, each on a thread of its own. Not thread-safe. */
final class SideBySide {

    private final Consumer<String> progress;
    private final List<Starting> parts = new ArrayList<>();

    /** @param progress receives each part's name before it starts */
    SideBySide(Consumer<String> progress) {
        this.progress = progress;
    }

    interface Start {

        /** @param awaitFormer returns when the part before this one runs, and throws if that part has failed */
        AutoCloseable run(Runnable awaitFormer);
    }

    private record Starting(Part part, CompletableFuture<AutoCloseable> result) {}

    void begin(Part part, Start start) {
        progress.accept(part.label());
        Runnable awaitFormer = parts.isEmpty() ? () -> {} : parts.getLast().result()::join;
        var result = CompletableFuture.supplyAsync(
                () -> start.run(awaitFormer), Thread.ofPlatform().name("demo-start-" + part.label())::start);
        parts.add(new Starting(part, result));
    }

    /**
     * Waits for all parts, and then throws the failure of the first part that has failed.
     *
     * @param keeper receives each part that runs with its name, in the order of {@link #begin}
     */
    void finish(BiConsumer<String, AutoCloseable> keeper) {
        CompletionException first = null;
        for (var each : parts) {
            try {
                keeper.accept(each.part().label(), each.result().join());
            } catch (CompletionException e) {
                if (first == null) first = e;
            }
        }
        if (first != null) throw first.getCause() instanceof RuntimeException cause ? cause : first;
    }
}
