/** Tests that open the data of each release, and the program that writes those dumps. */
@NullMarked
package dev.tidings.e2e.stored;

import org.jspecify.annotations.NullMarked;
