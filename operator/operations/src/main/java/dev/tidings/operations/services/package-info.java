/** The services of several databases, for a tool that runs for a long time. */
@NullMarked
package dev.tidings.operations.services;

import org.jspecify.annotations.NullMarked;
