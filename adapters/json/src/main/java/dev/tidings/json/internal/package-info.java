/** What the tools share with the format. */
@NullMarked
package dev.tidings.json.internal;

import org.jspecify.annotations.NullMarked;
