package io.drover.zookeeper;

import org.apache.zookeeper.ZooKeeper;

/**
 * Identifies a session across reconnects. Curator creates a new ZooKeeper object for each session, so equal handles
 * belong to the same session.
 */
record SessionHandle(ZooKeeper zookeeper) {}
