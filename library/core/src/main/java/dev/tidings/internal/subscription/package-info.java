/** What an application declares about a queue: its handlers, its bindings and its settings. Nothing here runs. */
@NullMarked
package dev.tidings.internal.subscription;

import org.jspecify.annotations.NullMarked;
