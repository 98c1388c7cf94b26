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
 */
record SendPlan(
        boolean reserves,
        boolean isFaultless,
        int threads,
        boolean sharesSubjects,
        boolean isVaried,
        double freeze,
        double lostSettles) {

    static final SendPlan RELAY_ONLY = new SendPlan(false, false, 1, false, false, 0, 0);

    /** Returns this plan for a schedule that has faults in any case. */
    SendPlan withFaults() {
        return new SendPlan(reserves, false, threads, sharesSubjects, isVaried, freeze, lostSettles);
    }

    /** Draws from random numbers of its own. */
    static SendPlan drawn(long seed) {
        var random = new SplittableRandom(~seed).split();
        if (random.nextInt(5) == 0) return RELAY_ONLY;
        boolean isFaultless = random.nextInt(8) == 0;
        return new SendPlan(
                true,
                isFaultless,
                random.nextInt(1, 3),
                random.nextInt(3) == 0,
                random.nextBoolean(),
                isFaultless || random.nextInt(4) > 0 ? 0 : 0.3,
                isFaultless || random.nextInt(4) > 0 ? 0 : 0.3);
    }
}
