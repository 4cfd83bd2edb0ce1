package io.drover.zookeeper;

import org.apache.zookeeper.data.Stat;

/**
 * The contents of a znode.
 *
 * @param bytes the stored data; must not be modified
 * @param stat the version and owner
 */
// Never compared: the bytes only pass through.
@SuppressWarnings("ArrayRecordComponent")
record Stored(byte[] bytes, Stat stat) {}
