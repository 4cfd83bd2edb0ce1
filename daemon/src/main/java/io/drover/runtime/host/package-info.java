/** Connects a node's ports to this host: its hypervisor, memory, clock and fencing devices. */
@NullMarked
package io.drover.runtime.host;

import org.jspecify.annotations.NullMarked;
