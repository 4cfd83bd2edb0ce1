/** How a node manages its own VMs: claiming, starting, handover and self-fencing. Pure. */
@NullMarked
package io.drover.engine.agent;

import org.jspecify.annotations.NullMarked;
