package io.drover.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.history.StoredShifts;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.StoredShift;
import io.drover.proto.v1.VmNames;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class VmMembershipsTest {
    private static Instant at(int second) {
        return Instant.ofEpochSecond(second);
    }

    private static StoredShift.Builder shift(int since, int until, String... members) {
        return StoredShift.newBuilder()
                .setSince(Times.toProto(at(since)))
                .setUntil(Times.toProto(at(until)))
                .setTracksRemovals(true)
                .setMembers(VmNames.newBuilder().addAllVms(List.of(members)));
    }

    @Test
    void aDeposedCoordinatorUndoesNeitherARemovalNorAnAddition() {
        StoredShift successor = shift(10, 100, "old")
                .putRemoved("old", Times.toProto(at(20)))
                .putAdded("new", Times.toProto(at(30)))
                .build();
        StoredShift deposed =
                shift(11, 12, "old").addLapses(Lapse.newBuilder().setVm("old")).build();

        ShiftIndex index = StoredShifts.index(
                List.of(successor, deposed, shift(110, 120, "old", "new").build()));

        assertThat(VmMemberships.of(index.vm("old"), index.shifts(), true).parts(at(20), at(110)))
                .isEmpty();
        assertThat(VmMemberships.of(index.vm("new"), index.shifts(), true).parts(at(0), at(120)))
                .containsExactly(new PeriodMap.Part<>(at(30), at(120), true));
    }
}
