/**
 * Stores, copies and serves the histories of availability, load and events, which agents keep in their data folders and
 * not in ZooKeeper. {@code engine.history} decides what they mean.
 */
@NullMarked
package io.drover.api.history;

import org.jspecify.annotations.NullMarked;
