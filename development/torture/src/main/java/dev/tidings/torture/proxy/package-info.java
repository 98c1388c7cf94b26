/** TCP proxies that can cut, freeze or delay connections, and drop an answer. */
@NullMarked
package dev.tidings.torture.proxy;

import org.jspecify.annotations.NullMarked;
