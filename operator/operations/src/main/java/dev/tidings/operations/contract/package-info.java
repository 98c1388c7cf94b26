/** The types of messages: who publishes them, who reads them, and with which contract. */
@NullMarked
package dev.tidings.operations.contract;

import org.jspecify.annotations.NullMarked;
