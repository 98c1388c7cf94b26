package dev.tidings.benchmarks.report;

/**
 * The result of one contender in one round. {@link #UNKNOWN} marks values that were not measured.
 *
 * @param nanos time from the first to the last message
 * @param p50Nanos median latency
 * @param p99Nanos 99th percentile of the latency
 * @param p999Nanos 99.9th percentile of the latency
 * @param maxNanos highest latency
 * @param allocatedBytes heap allocation of the contender's JVM, for all messages
 * @param cpuNanos CPU time of the contender's process, including JIT compiler and garbage collector
 * @param systemNanos part of the CPU time in the kernel
 * @param contextSwitches of the contender's threads
 * @param roundTrips to the database, of all processes in this time; known only behind a proxy
 * @param compilingNanos time of the JIT compiler's threads, including their wait for a CPU
 * @param databaseCpuNanos CPU time of the database server
 * @param busyPercent how busy all cores of the machine were
 */
public record Measurement(
        long messages,
        long nanos,
        long p50Nanos,
        long p99Nanos,
        long p999Nanos,
        long maxNanos,
        long allocatedBytes,
        long cpuNanos,
        long systemNanos,
        long contextSwitches,
        long roundTrips,
        long compilingNanos,
        long databaseCpuNanos,
        long busyPercent) {

    public static final long UNKNOWN = -1;

    /** Creates a measurement without round trips and compiler. */
    public Measurement(
            long messages,
            long nanos,
            long p50Nanos,
            long p99Nanos,
            long p999Nanos,
            long maxNanos,
            long allocatedBytes,
            long cpuNanos,
            long systemNanos,
            long contextSwitches) {
        this(
                messages,
                nanos,
                p50Nanos,
                p99Nanos,
                p999Nanos,
                maxNanos,
                allocatedBytes,
                cpuNanos,
                systemNanos,
                contextSwitches,
                UNKNOWN,
                UNKNOWN,
                UNKNOWN,
                UNKNOWN);
    }

    /** Returns a measurement of a program that tells only number and time. */
    public static Measurement ofProgram(long messages, long nanos, long cpuNanos, long roundTrips) {
        return new Measurement(
                messages,
                nanos,
                UNKNOWN,
                UNKNOWN,
                UNKNOWN,
                UNKNOWN,
                UNKNOWN,
                cpuNanos,
                UNKNOWN,
                UNKNOWN,
                roundTrips,
                UNKNOWN,
                UNKNOWN,
                UNKNOWN);
    }

    /** Adds the cost of the other measurement, scaled to this number of messages. The round trips include it already. */
    public Measurement withCostOf(Measurement other) {
        return new Measurement(
                messages,
                nanos,
                p50Nanos,
                p99Nanos,
                p999Nanos,
                maxNanos,
                allocatedBytes + other.allocatedBytes * messages / other.messages,
                cpuNanos + other.cpuNanos * messages / other.messages,
                sum(systemNanos, other.systemNanos, other),
                sum(contextSwitches, other.contextSwitches, other),
                roundTrips,
                Math.max(compilingNanos, other.compilingNanos),
                databaseCpuNanos,
                busyPercent);
    }

    public Measurement withCpu(long ofDatabase, long busy) {
        return new Measurement(
                messages,
                nanos,
                p50Nanos,
                p99Nanos,
                p999Nanos,
                maxNanos,
                allocatedBytes,
                cpuNanos,
                systemNanos,
                contextSwitches,
                roundTrips,
                compilingNanos,
                ofDatabase,
                busy);
    }

    private long sum(long mine, long others, Measurement other) {
        return mine == UNKNOWN || others == UNKNOWN ? UNKNOWN : mine + others * messages / other.messages;
    }

    /** Returns messages per second. */
    public double rate() {
        return messages * 1e9 / nanos;
    }

    /** Returns the share of the time in which the JIT compiler had work; NaN if not measured. */
    public double compiling() {
        return compilingNanos == UNKNOWN ? Double.NaN : (double) compilingNanos / nanos;
    }

    /** Returns nanoseconds; NaN if not measured. */
    public double cpuPerMessage() {
        return cpuNanos == UNKNOWN ? Double.NaN : (double) cpuNanos / messages;
    }
}
