package dev.tidings.torture;

import dev.tidings.torture.bank.Accounts;
import dev.tidings.torture.fault.Fault;
import dev.tidings.torture.ledger.Transfer;
import dev.tidings.torture.ledger.Trouble;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The plan of one run.
 *
 * @param faults kinds to choose from; empty for none
 * @param faultEvery time between the end of a fault and the next one
 * @param patience if nothing moves for this long, missing effects count as lost
 * @param bug planted defect; empty for none
 * @param rounds the load continues until each kind of fault has struck this often; with 0, it ends with its messages
 */
public record TorturePlan(
        Load load, List<Fault> faults, Duration faultEvery, Duration patience, String bug, int rounds) {

    public TorturePlan(Load load, List<Fault> faults, Duration faultEvery, Duration patience, String bug) {
        this(load, faults, faultEvery, patience, bug, 0);
    }

    public TorturePlan {
        faults = List.copyOf(faults);
    }

    /**
     * @param messages number of transfers; fewer if the time ends first
     * @param rate transfers per second; 0 for no limit
     * @param longest time limit for sending
     * @param trouble share of the transfers that make trouble
     */
    public record Load(int messages, int rate, Duration longest, long seed, Troubles trouble, boolean inWaves) {

        private static final long MOST_MOVED = 100;
        private static final long TOO_MUCH = 1_000_000_000_000L;

        public Load(int messages, int rate, Duration longest, long seed, Troubles trouble) {
            this(messages, rate, longest, seed, trouble, false);
        }

        /** Returns the same transfer for the same seed and number. */
        Transfer transfer(int number) {
            var random = new SplittableRandom(seed * 1_000_003 + number);
            int from = random.nextInt(Accounts.COUNT);
            int to = (from + 1 + random.nextInt(Accounts.COUNT - 1)) % Accounts.COUNT;
            var trouble = trouble(number, random);
            long amount = trouble == Trouble.TOO_MUCH ? TOO_MUCH : 1 + random.nextLong(MOST_MOVED);
            return new Transfer("t" + number, "a" + from, "a" + to, amount, trouble);
        }

        private Trouble trouble(int number, RandomGenerator random) {
            int deadly = trouble.deadly();
            if (deadly > 0 && number % deadly == deadly / 2) return Trouble.KILLS;
            int thousandth = random.nextInt(1_000) / trouble.times();
            if (thousandth < 20) return Trouble.STUMBLES;
            if (thousandth < 23) return Trouble.POISON;
            if (thousandth < 25) return Trouble.HOPELESS;
            if (thousandth < 35) return Trouble.TOO_MUCH;
            return thousandth < 85 ? Trouble.REMINDED : Trouble.NONE;
        }
    }

    /**
     * Share of the transfers that make trouble.
     *
     * @param times factor on the usual share
     * @param deadly every n-th transfer kills the process that books it; 0 for none
     */
    public record Troubles(int times, int deadly) {}
}
