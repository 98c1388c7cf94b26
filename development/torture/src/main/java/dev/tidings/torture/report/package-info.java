/** Reports about a run, for people and programs. */
@NullMarked
package dev.tidings.torture.report;

import org.jspecify.annotations.NullMarked;
