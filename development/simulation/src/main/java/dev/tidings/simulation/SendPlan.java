package dev.tidings.simulation;

import java.util.SplittableRandom;

/**
 * How the messages of one schedule are written and sent.
 *
 * @param reserves whether instances send what they commit. Otherwise only relays send
 * @param isFaultless whether nothing goes wrong in a delivery schedule, except that confirms may be slow
 * @param threads publishing threads of an instance
 * @param sharesSubjects whether all instances publish about the same subjects
 * @param isVaried whether transactions have several messages, callers' ids and savepoints
 * @param freeze chance that a publisher pauses right after its commit
 * @param lostSettles share of a sender's deletes, releases and extensions that get an answer but have no effect
 * @param isRush whether so many commits queue up that an instance leaves its messages to the relay, and later sends again
 */
record SendPlan(
        boolean reserves,
        boolean isFaultless,
        int threads,
        boolean sharesSubjects,
        boolean isVaried,
        double freeze,
        double lostSettles,
        boolean isRush) {

    static final SendPlan RELAY_ONLY = new SendPlan(false, false, 1, false, false, 0, 0, false);

    /** A rush costs as much as a hundred other schedules. */
    private static final int SCHEDULES_PER_RUSH = 200;

    /** Returns this plan for a schedule that has faults in any case. */
    SendPlan withFaults() {
        return new SendPlan(reserves, false, threads, sharesSubjects, isVaried, freeze, lostSettles, false);
    }

    /** Draws from random numbers of its own. */
    static SendPlan drawn(long seed) {
        var random = new SplittableRandom(~seed).split();
        if (random.nextInt(5) == 0) return RELAY_ONLY;
        boolean isFaultless = random.nextInt(8) == 0;
        var plan = new SendPlan(
                true,
                isFaultless,
                random.nextInt(1, 3),
                random.nextInt(3) == 0,
                random.nextBoolean(),
                isFaultless || random.nextInt(4) > 0 ? 0 : 0.3,
                isFaultless || random.nextInt(4) > 0 ? 0 : 0.3,
                false);
        return random.nextInt(SCHEDULES_PER_RUSH) == 0 ? plan.rushed() : plan;
    }

    SendPlan rushed() {
        return new SendPlan(
                reserves, isFaultless, Rush.THREADS, sharesSubjects, isVaried, freeze / Rush.CALMER, lostSettles, true);
    }
}
