/** The operator's questions and actions, as data. The command line and the console use this module; it is no API. */
@NullMarked
package dev.tidings.operations;

import org.jspecify.annotations.NullMarked;
