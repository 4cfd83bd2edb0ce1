package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GuestCallTest {
    private final CoreState withoutLease = new CoreState(new NodeId("hv1"), 1, true, true, Optional.empty());
    private final TrackedVm vm = withoutLease.tracked(new VmId("vm1"));
    private final Actions actions = new Actions(withoutLease);

    @ParameterizedTest
    @EnumSource(
            names = {
                "START",
                "RESTORE",
                "RESUME",
                "TRY_DISKS",
                "RECOVERY_RESUME",
                "COPY_DEFINITION",
                "PREPARE_IMPORT",
                "RETIRE",
                "RETIRE_TO_START",
                "RETIRE_URGENTLY",
                "LOCATE",
                "SEPARATE",
                "TIDY",
                "CLOSE_HANDLES",
                "CLOSE_HANDLES_BY_WINRM"
            })
    void aCallThatRunsAGuestOrChangesItsFilesIsRefusedWithoutTheLease(GuestCall.Kind kind) {
        assertThatIllegalStateException().isThrownBy(() -> actions.call(vm, GuestCall.of(kind)));
        assertThat(withoutLease.take()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSE_FOR_LEASE", "SAVE_FOR_LEASE"})
    void selfFencingNeedsNoLease(GuestCall.Kind kind) {
        actions.call(vm, GuestCall.of(kind));

        assertThat(withoutLease.take()).singleElement().isInstanceOf(NodeDecision.Call.class);
    }

    @Test
    void aTebibyteOfMemoryHasTimeToCrossAGigabitLink() {
        assertThat(GuestCall.of(GuestCall.Kind.SAVE).timeout(1L << 40)).isGreaterThan(Duration.ofHours(3));
        assertThat(GuestCall.of(GuestCall.Kind.RESTORE).timeout(1L << 40)).isGreaterThan(Duration.ofHours(3));
        assertThat(GuestCall.of(GuestCall.Kind.RESTORE).timeout(1L << 30)).isEqualTo(Timeouts.CALL);
    }
}
