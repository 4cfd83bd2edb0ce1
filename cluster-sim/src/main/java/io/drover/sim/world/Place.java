package io.drover.sim.world;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import java.util.Locale;

/**
 * A node's place in the leader election queue.
 *
 * @param mark lets the owner recognize it if the answer to the create was lost
 */
public record Place(NodeId node, long mark) {
    public static final RecordKind<Place> KIND = new RecordKind<>("leader", Place.class);

    /** The key for creating a place at the end of the queue. */
    static final RecordKey<Place> NEXT = key("");

    static RecordKey<Place> numbered(int number) {
        return key(String.format(Locale.ROOT, "place-%010d", number));
    }

    static RecordKey<Place> key(String name) {
        return new RecordKey<>(KIND, name);
    }
}
