@NullMarked
package dev.tidings.json;

import org.jspecify.annotations.NullMarked;
