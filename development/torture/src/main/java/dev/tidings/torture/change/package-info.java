/** {@code ./tidings torture --changes}: deploys one change after another under load, and accounts for each event. */
@NullMarked
package dev.tidings.torture.change;

import org.jspecify.annotations.NullMarked;
