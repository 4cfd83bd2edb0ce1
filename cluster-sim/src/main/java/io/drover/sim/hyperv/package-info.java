/** Emulated Hyper-V hosts, against which the Hyper-V adapter and third-party clients are tested. */
@NullMarked
package io.drover.sim.hyperv;

import org.jspecify.annotations.NullMarked;
