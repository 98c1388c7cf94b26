package dev.tidings.shop.demo;

import dev.tidings.shop.demo.Screen.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** The script of {@code ./tidings demo --once}: uses the shop as customers do and checks the results. */
final class Rehearsal {

    private Rehearsal() {}

    interface Act {

        /** Sends requests as customers do, and checks the responses. */
        List<Check> perform() throws InterruptedException;

        /** Returns whether all effects are visible. */
        boolean isSettled() throws InterruptedException;

        /** Checks the effects. */
        List<Check> compare() throws InterruptedException;
    }

    /**
     * Shared by all acts.
     *
     * @param run unique for each run, because a real database keeps the data of earlier runs
     */
    record Stage(String run, ShopClient shop, Mailbox mailbox, Queue<SeenEvent> seen) {

        List<SeenEvent> seen(String type) {
            return seen.stream().filter(event -> event.type().equals(type)).toList();
        }
    }

    /**
     * Performs all acts and returns their checks.
     *
     * @param follower receives each event as it passes
     */
    static List<Check> run(Demo demo, Consumer<SeenEvent> follower) throws InterruptedException {
        var queues = new QueueDepths(demo.queues(), demo.database());
        var seen = new ConcurrentLinkedQueue<SeenEvent>();
        Consumer<SeenEvent> remember = seen::add;
        demo.follow(remember.andThen(follower));
        var run = UUID.randomUUID().toString().substring(0, 8);
        var stage = new Stage(run, demo.client(), demo.mailbox(), seen);
        return run(List.of(new UserRehearsal(stage), new OrderRehearsal(stage)), queues);
    }

    private static List<Check> run(List<? extends Act> acts, QueueDepths queues) throws InterruptedException {
        var checks = new ArrayList<Check>();
        int deadBefore = queues.deadLetters();
        for (var act : acts) checks.addAll(act.perform());
        boolean settled = Settling.await(() -> isSettled(acts) && queues.waiting() == 0);
        checks.add(new Check("all effects happen within 60 s", settled ? "done" : "not finished", settled));
        for (var act : acts) checks.addAll(act.compare());
        int dead = queues.deadLetters() - deadBefore;
        checks.add(new Check(
                "no waiting messages, no dead letters",
                queues.waiting() + " waiting, " + dead + " dead",
                queues.waiting() == 0 && dead == 0));
        return checks;
    }

    private static boolean isSettled(List<? extends Act> acts) throws InterruptedException {
        for (var act : acts) if (!act.isSettled()) return false;
        return true;
    }
}
