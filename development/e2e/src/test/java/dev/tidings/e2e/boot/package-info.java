/** The starter in a team's stack: each supported version of Spring Boot, TLS, and secrets that rotate. */
@NullMarked
package dev.tidings.e2e.boot;

import org.jspecify.annotations.NullMarked;
