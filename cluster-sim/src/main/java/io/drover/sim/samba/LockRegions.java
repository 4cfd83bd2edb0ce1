package io.drover.sim.samba;

import com.hierynomus.smbj.share.File;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Maps POSIX byte-range locks to SMB locks.
 *
 * <p>SMB locks are mandatory, so they are placed far beyond the data. SMB also cannot test a lock without taking it, and
 * that conflicts with the caller's own locks. So each host has its own region: a shared lock is taken there, an exclusive
 * lock in all regions, and a test tries those of the other hosts.
 *
 * @param host from 0
 */
record LockRegions(int host, int hostCount) {
    private static final long REGION_BYTES = 1L << 48;

    /** A POSIX lock. A length of 0 extends to the end of the file. */
    record Range(long start, long length, boolean isExclusive) {
        Range {
            length = Math.min(length == 0 ? REGION_BYTES : length, REGION_BYTES - start);
        }

        boolean isWholeFile() {
            return length == REGION_BYTES;
        }

        boolean overlaps(Range other) {
            return start < other.start + other.length && other.start < start + length;
        }
    }

    void lock(File file, Range range) {
        lock(file, range, regionsOf(range));
    }

    private void lock(File file, Range range, IntPredicate regions) {
        var request = file.requestLock();
        for (long offset : offsets(range, regions)) {
            if (range.isExclusive()) {
                request.exclusiveLock(offset, range.length(), true);
            } else {
                request.sharedLock(offset, range.length(), true);
            }
        }
        request.send();
    }

    void unlock(File file, Range range) {
        unlock(file, range, regionsOf(range));
    }

    private void unlock(File file, Range range, IntPredicate regions) {
        var request = file.requestLock();
        for (long offset : offsets(range, regions)) {
            request.unlock(offset, range.length());
        }
        request.send();
    }

    /** Throws the server's refusal if another host has a conflicting lock. */
    void test(File file, Range range) {
        if (hostCount > 1) {
            lock(file, range, region -> region != host);
            unlock(file, range, region -> region != host);
        }
    }

    private IntPredicate regionsOf(Range range) {
        return region -> range.isExclusive() || region == host;
    }

    private long[] offsets(Range range, IntPredicate regions) {
        return IntStream.range(0, hostCount)
                .filter(regions)
                .mapToLong(region -> (region + 1) * REGION_BYTES + range.start())
                .toArray();
    }
}
