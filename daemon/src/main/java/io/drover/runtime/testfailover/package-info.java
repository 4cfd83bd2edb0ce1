/** Carries a test failover between the command, the agent that leads it, and the agents of its two hosts. */
@NullMarked
package io.drover.runtime.testfailover;

import org.jspecify.annotations.NullMarked;
