package io.drover.api.history;

import io.drover.codec.HistoryCodec;
import io.drover.engine.history.ShiftIndex;
import io.drover.proto.v1.Watch;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;

/** Lets tests of other packages read stored watches. */
public final class StoredShifts {
    private StoredShifts() {}

    public static List<Watch> in(Path folder, Instant now) {
        try (ShiftFolder watches = new ShiftFolder(folder, InstantSource.fixed(now))) {
            watches.refresh();
            return watches.offered().orElseThrow().segments().keySet().stream()
                    .map(name -> watches.read(name).orElseThrow())
                    .toList();
        }
    }

    public static ShiftIndex index(Collection<Watch> stored) {
        return ShiftIndex.of(stored.stream().map(HistoryCodec::fromProto).toList());
    }
}
