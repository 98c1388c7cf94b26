/** Child processes that tests kill, pause and restart. */
@NullMarked
package dev.tidings.torture.process;

import org.jspecify.annotations.NullMarked;
