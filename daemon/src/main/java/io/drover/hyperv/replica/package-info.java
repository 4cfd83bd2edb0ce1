/** Failovers to Hyper-V replicas, and tests of them. Nothing here commits, reverts or reverses a failover. */
@NullMarked
package io.drover.hyperv.replica;

import org.jspecify.annotations.NullMarked;
