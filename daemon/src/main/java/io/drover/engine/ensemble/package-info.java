/** Pure logic that decides which nodes run the servers of the embedded ZooKeeper ensemble. */
@NullMarked
package io.drover.engine.ensemble;

import org.jspecify.annotations.NullMarked;
