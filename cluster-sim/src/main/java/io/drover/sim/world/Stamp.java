package io.drover.sim.world;

import org.jspecify.annotations.Nullable;

/**
 * A record's contents from one transaction on.
 *
 * @param zxid the transaction number
 * @param value the contents; null if deleted
 * @param version 0 on creation, incremented by each write
 * @param created the transaction that created the record
 * @param writeId the ID that the writer gave the transaction
 * @param owner the session of an ephemeral record; otherwise 0
 */
record Stamp(long zxid, @Nullable Object value, int version, long created, long writeId, long owner) {}
