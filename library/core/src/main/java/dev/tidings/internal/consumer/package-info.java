/**
 * The consumers of an application. A message passes {@code intake}, {@code pipeline} and, if its handler fails, {@code
 * failure}. The threads are in {@code concurrency}.
 */
@NullMarked
package dev.tidings.internal.consumer;

import org.jspecify.annotations.NullMarked;
