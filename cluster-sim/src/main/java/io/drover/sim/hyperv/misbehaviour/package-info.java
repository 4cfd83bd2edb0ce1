/** Faults that real hosts are known or believed to have. */
@NullMarked
package io.drover.sim.hyperv.misbehaviour;

import org.jspecify.annotations.NullMarked;
