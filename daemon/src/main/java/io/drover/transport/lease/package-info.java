/**
 * Lease traffic between agents: the voter service that nodes and the coordinator call, and its client.
 *
 * <p>Nothing here waits for the event loop, so a busy agent renews and answers as promptly as an idle one.
 */
@NullMarked
package io.drover.transport.lease;

import org.jspecify.annotations.NullMarked;
