/** Runs this host's ZooKeeper server, and keeps the ensemble whole. */
@NullMarked
package io.drover.runtime.ensemble;

import org.jspecify.annotations.NullMarked;
