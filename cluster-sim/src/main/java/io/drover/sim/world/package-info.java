/**
 * A cluster's simulated environment: hosts with power, processes, disks and a hypervisor; the network; shared storage,
 * whose locks are the ground truth; fencing devices; and a ZooKeeper ensemble. It misbehaves according to its
 * {@link io.drover.sim.world.FaultRates} and on request. Nothing here makes decisions for Drover.
 */
@NullMarked
package io.drover.sim.world;

import org.jspecify.annotations.NullMarked;
