/** What a service declares and announces. */
@NullMarked
package dev.tidings.postgres.internal.service;

import org.jspecify.annotations.NullMarked;
