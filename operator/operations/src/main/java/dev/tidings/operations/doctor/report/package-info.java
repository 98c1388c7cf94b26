/** The forms of a diagnosis that the command line and the console share. */
@NullMarked
package dev.tidings.operations.doctor.report;

import org.jspecify.annotations.NullMarked;
