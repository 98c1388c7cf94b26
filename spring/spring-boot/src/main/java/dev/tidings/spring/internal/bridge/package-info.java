/** The forwarders that properties declare. */
@NullMarked
package dev.tidings.spring.internal.bridge;

import org.jspecify.annotations.NullMarked;
