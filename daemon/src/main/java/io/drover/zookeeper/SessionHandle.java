package io.drover.zookeeper;

import org.apache.zookeeper.ZooKeeper;

/**
 * Identifies a session across reconnects. Curator creates a new ZooKeeper object for each session, so handles that wrap
 * the same object belong to the same session.
 */
record SessionHandle(ZooKeeper zookeeper) {
    boolean isSame(SessionHandle other) {
        return zookeeper == other.zookeeper;
    }
}
