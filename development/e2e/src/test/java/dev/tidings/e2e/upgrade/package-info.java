/** Tests of the current code together with releases, which they build from the git history. */
@NullMarked
package dev.tidings.e2e.upgrade;

import org.jspecify.annotations.NullMarked;
