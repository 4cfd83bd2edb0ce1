package io.drover.api.history;

import java.util.Map;
import java.util.SortedMap;

/**
 * The segments of one kind that an agent offers for copying.
 *
 * @param digest changes whenever a segment does
 * @param segments each segment's digest, by name
 */
record SegmentList(String digest, Map<String, String> segments) {
    static SegmentList of(SortedMap<String, String> segments) {
        return new SegmentList(
                EventArchive.digestOf(segments.entrySet().stream().map(each -> each.getKey() + each.getValue())),
                segments);
    }

    /** Returns the segments, or none for a caller that has this list already. */
    Map<String, String> unlessKnown(String knownDigest) {
        return digest.equals(knownDigest) ? Map.of() : segments;
    }
}
