package io.drover.zookeeper.ensemble;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import org.apache.zookeeper.server.util.ZxidUtils;

/**
 * What a server may have acknowledged to a leader. Its logs cannot tell: a log that has lost its end looks like one whose
 * last write was interrupted.
 *
 * @param zxids transactions that the server must have, ascending: the one that its history starts from, and then the last
 *     of each epoch. Within an epoch, the numbering reveals a gap
 */
record Acknowledged(long acceptedEpoch, long currentEpoch, List<Long> zxids) {
    /** One disk sector, which is written completely or not at all. */
    private static final int BYTES = 512;

    private static final int CHECKSUM_AT = BYTES - Long.BYTES;
    private static final int ZXIDS_MAX = 60;

    Acknowledged {
        zxids = List.copyOf(zxids);
    }

    long lastZxid() {
        return zxids.isEmpty() ? 0 : zxids.getLast();
    }

    /** Returns whether a history that goes directly from one transaction to another skips an acknowledged one. */
    boolean hasAnyBetween(long before, long after) {
        return zxids.stream().anyMatch(zxid -> before < zxid && zxid < after);
    }

    Acknowledged withEpochs(long accepted, long current) {
        return new Acknowledged(accepted, current, zxids);
    }

    Acknowledged logged(long zxid) {
        // The number 0 marks the start of an epoch, and is in no log.
        if (zxid <= lastZxid() || ZxidUtils.getCounterFromZxid(zxid) == 0) {
            return this;
        }
        List<Long> next = new ArrayList<>(zxids);
        if (next.size() > 1 && isSameEpoch(lastZxid(), zxid)) {
            next.removeLast();
        } else if (next.size() == ZXIDS_MAX) {
            next.remove(1);
        }
        next.add(zxid);
        return new Acknowledged(acceptedEpoch, currentEpoch, next);
    }

    Acknowledged truncatedAfter(long zxid) {
        Acknowledged rest = new Acknowledged(
                acceptedEpoch,
                currentEpoch,
                zxids.stream().filter(each -> each <= zxid).toList());
        return zxids.stream().anyMatch(each -> each > zxid && isSameEpoch(each, zxid)) ? rest.logged(zxid) : rest;
    }

    Acknowledged replacedBySnapshot(long zxid) {
        return new Acknowledged(acceptedEpoch, currentEpoch, List.of(zxid));
    }

    private static boolean isSameEpoch(long one, long other) {
        return ZxidUtils.getEpochFromZxid(one) == ZxidUtils.getEpochFromZxid(other);
    }

    byte[] toBytes() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                .putLong(acceptedEpoch)
                .putLong(currentEpoch)
                .putLong(zxids.size());
        zxids.forEach(bytes::putLong);
        return bytes.putLong(CHECKSUM_AT, checksum(bytes.array())).array();
    }

    /** Returns empty if the bytes are damaged. */
    static Optional<Acknowledged> parse(byte[] stored) {
        ByteBuffer bytes = ByteBuffer.wrap(stored);
        if (stored.length != BYTES || bytes.getLong(CHECKSUM_AT) != checksum(stored)) {
            return Optional.empty();
        }
        long accepted = bytes.getLong();
        long current = bytes.getLong();
        List<Long> zxids = new ArrayList<>();
        for (long left = bytes.getLong(); left > 0; left--) {
            zxids.add(bytes.getLong());
        }
        return Optional.of(new Acknowledged(accepted, current, zxids));
    }

    private static long checksum(byte[] bytes) {
        CRC32 checksum = new CRC32();
        checksum.update(bytes, 0, CHECKSUM_AT);
        return checksum.getValue();
    }
}
