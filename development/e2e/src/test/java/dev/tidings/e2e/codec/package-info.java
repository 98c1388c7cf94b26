/** Events in Avro and Protobuf, with real serializers and a stub of their registry. */
@NullMarked
package dev.tidings.e2e.codec;

import org.jspecify.annotations.NullMarked;
