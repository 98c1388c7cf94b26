/** Child processes of tests. */
@NullMarked
package dev.tidings.testkit.internal.process;

import org.jspecify.annotations.NullMarked;
