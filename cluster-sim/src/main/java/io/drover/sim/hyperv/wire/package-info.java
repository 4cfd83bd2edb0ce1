/** WS-Management as a Windows host implements it, with strict parsing and exact output. */
@NullMarked
package io.drover.sim.hyperv.wire;

import org.jspecify.annotations.NullMarked;
