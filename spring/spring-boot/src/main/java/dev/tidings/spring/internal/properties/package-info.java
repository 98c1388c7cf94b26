/** The properties, their defaults and their errors. */
@NullMarked
package dev.tidings.spring.internal.properties;

import org.jspecify.annotations.NullMarked;
