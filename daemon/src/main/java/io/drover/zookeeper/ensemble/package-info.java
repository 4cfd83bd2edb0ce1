/**
 * The embedded ZooKeeper ensemble: each server runs in its own process, supervised by the agent.
 *
 * <p>ZooKeeper advises against running server and client in one process. It also exits when its disk fails, which must
 * not take the agent down.
 */
@NullMarked
package io.drover.zookeeper.ensemble;

import org.jspecify.annotations.NullMarked;
