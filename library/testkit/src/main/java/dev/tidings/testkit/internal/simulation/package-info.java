/**
 * Runs services with the real relays and consumers of Tidings on simulated time, broker and store. One thread runs at a
 * time, chosen at random, and a seed determines everything.
 *
 * <p>{@link dev.tidings.testkit.internal.simulation.Simulation} has the time, the timers and the steps that are ready
 * to run. A {@link dev.tidings.testkit.internal.simulation.SimulatedProcess} is a group of threads that die together.
 * Its calls to broker and database are {@linkplain dev.tidings.testkit.internal.simulation.PortCalls port calls}. At
 * each of them, another thread may run, the process may die, or an answer may be lost.
 *
 * <p>{@link dev.tidings.testkit.crash.TidingsTest} runs a user's service in this simulation. Its handlers can use a
 * real database, {@linkplain dev.tidings.testkit.crash.Outside outside} the simulation.
 *
 * <p>Needs {@code --add-opens java.base/java.lang=ALL-UNNAMED}.
 */
@NullMarked
package dev.tidings.testkit.internal.simulation;

import org.jspecify.annotations.NullMarked;
