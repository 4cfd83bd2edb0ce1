/**
 * Pure logic that decides which nodes run the servers of the embedded ZooKeeper ensemble.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Who runs a ZooKeeper server? {@link ServerChoice}.
 * </ul>
 */
@NullMarked
package io.drover.engine.ensemble;

import org.jspecify.annotations.NullMarked;
