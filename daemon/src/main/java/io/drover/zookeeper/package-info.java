/**
 * Coordination through Apache ZooKeeper, using Apache Curator.
 *
 * <p>All state changes and listener calls happen on one thread, the
 * {@link io.drover.zookeeper.AdapterThread}, which never blocks. Transactions are never retried blindly:
 * if a response is lost, the transaction is looked up by its write id.
 */
@NullMarked
package io.drover.zookeeper;

import org.jspecify.annotations.NullMarked;
