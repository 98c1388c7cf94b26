/** An entity with a tenant. Other tests must not find it: each of their sessions would need a tenant. */
@NullMarked
package dev.tidings.moorings;

import org.jspecify.annotations.NullMarked;
