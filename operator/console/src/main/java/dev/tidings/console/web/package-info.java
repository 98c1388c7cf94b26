/** The frame of all pages: requests, routes, roles and responses. It knows no server. */
@NullMarked
package dev.tidings.console.web;

import org.jspecify.annotations.NullMarked;
