/** What happened to a message, over all services. */
@NullMarked
package dev.tidings.operations.story;

import org.jspecify.annotations.NullMarked;
