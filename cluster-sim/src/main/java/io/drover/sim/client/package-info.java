/** Talks to the guest that {@code deploy/guest/build} makes, and tells what a user of that guest would notice. */
@NullMarked
package io.drover.sim.client;

import org.jspecify.annotations.NullMarked;
