package io.drover.hyperv.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.windows.RoleState;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsNodeState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The numbers are those of Microsoft's reference for the classes of root/MSCluster. */
class ClusterCodesTest {
    @ParameterizedTest
    @CsvSource({
        "0, 2, 0, UP",
        "1, 2, 0, DOWN",
        "2, 0, 0, PAUSED",
        "2, 1, 0, DRAINING",
        "2, 2, 0, DRAINED",
        "2, 3, 0, DRAIN_FAILED",
        "3, 0, 0, JOINING",
        "-1, 0, 0, UNKNOWN",
        "4294967295, 0, 0, UNKNOWN",
        "2, 1, 4, DRAINING",
        "2, 2, 8, DRAINED",
        "2, 3, 16, DRAIN_FAILED",
        "0, 0, 96, UP",
        "0, 0, 1, ISOLATED",
        "1, 0, 1, ISOLATED",
        "2, 2, 10, QUARANTINED",
        "1, 0, 2, QUARANTINED",
        "1, 0, 3, QUARANTINED",
        "0, 0, -1, UNKNOWN",
        "0, 0, 4294967295, UNKNOWN",
        "1, 0, -1, DOWN"
    })
    void ofTheFlagsOnlyIsolatedAndQuarantinedMakeANodeOut(
            long state, long drain, long status, WindowsNodeState expected) {
        assertThat(ClusterCodes.node(state, drain, status)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0, ONLINE", "1, OFFLINE", "2, FAILED", "3, PARTLY_ONLINE", "4, PENDING", "5, UNKNOWN", "-1, UNKNOWN"})
    void aRoleHasTheStateOfItsGroup(long state, RoleState expected) {
        assertThat(ClusterCodes.role(state)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "0, ONLINE",
        "1, REDIRECTED",
        "2, NO_ACCESS",
        "3, NO_ACCESS",
        "4, IN_MAINTENANCE",
        "5, IN_MAINTENANCE",
        "6, NO_ACCESS",
        "8, NO_ACCESS",
        "12, IN_MAINTENANCE",
        "16, UNKNOWN",
        "17, UNKNOWN",
        "18, NO_ACCESS",
        "24, NO_ACCESS",
        "4294967295, UNKNOWN",
        "-1, UNKNOWN"
    })
    void theFaultStateOfAVolumeIsASetOfFlags(long faultState, VolumeState expected) {
        assertThat(ClusterCodes.volume(faultState)).isEqualTo(expected);
    }
}
