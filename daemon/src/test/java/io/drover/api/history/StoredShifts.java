package io.drover.api.history;

import io.drover.codec.HistoryCodec;
import io.drover.engine.history.ShiftIndex;
import io.drover.proto.v1.StoredShift;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;

/** Lets tests of other packages read stored shifts. */
public final class StoredShifts {
    private StoredShifts() {}

    public static List<StoredShift> in(Path folder, Instant now) {
        try (ShiftFolder shifts = new ShiftFolder(folder, InstantSource.fixed(now))) {
            shifts.refresh();
            return shifts.offered().orElseThrow().segments().keySet().stream()
                    .map(name -> shifts.read(name).orElseThrow())
                    .toList();
        }
    }

    public static ShiftIndex index(Collection<StoredShift> stored) {
        return ShiftIndex.of(stored.stream().map(HistoryCodec::fromProto).toList());
    }
}
