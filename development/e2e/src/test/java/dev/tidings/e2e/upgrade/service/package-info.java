/** The services of the rehearsal. They are also compiled against releases, so they may use no newer API. */
@NullMarked
package dev.tidings.e2e.upgrade.service;

import org.jspecify.annotations.NullMarked;
