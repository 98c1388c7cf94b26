/** Spring Boot services that pass deposits from one to the other, with Tidings and with the usual Spring stack. */
@NullMarked
package dev.tidings.benchmarks.service;

import org.jspecify.annotations.NullMarked;
