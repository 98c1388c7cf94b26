/** Makes foreign text safe for logs and headers, and checks texts that serve as keys. */
@NullMarked
package dev.tidings.internal.text;

import org.jspecify.annotations.NullMarked;
