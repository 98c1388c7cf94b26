/** The command-line tool for operators: its start, its wrong calls and its exit codes. */
@NullMarked
package dev.tidings.cli;

import org.jspecify.annotations.NullMarked;
