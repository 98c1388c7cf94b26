/** The sample that the pages Overview, Flow and Contracts share, and its figures as text. */
@NullMarked
package dev.tidings.console.sample;

import org.jspecify.annotations.NullMarked;
