/** Encrypts personal data with a key for each person, which can be deleted. */
@NullMarked
package dev.tidings.internal.personal;

import org.jspecify.annotations.NullMarked;
