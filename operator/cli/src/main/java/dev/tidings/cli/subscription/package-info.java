/** The verb {@code subscriptions}. */
@NullMarked
package dev.tidings.cli.subscription;

import org.jspecify.annotations.NullMarked;
