package io.drover.model.windows;

import static io.drover.model.windows.PartState.POOL_DISK_IN_MAINTENANCE;
import static io.drover.model.windows.PartState.POOL_DISK_LOST;
import static io.drover.model.windows.PartState.REPAIR_RUNNING;
import static io.drover.model.windows.PartState.VIRTUAL_DISK_DEGRADED;
import static io.drover.model.windows.PartState.VIRTUAL_DISK_HEALTHY;
import static io.drover.model.windows.PartState.WITNESS_NOT_ONLINE;
import static io.drover.model.windows.PartState.WITNESS_ONLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.settings.Signal;
import io.drover.model.windows.SignalHistory.Absences;
import io.drover.model.windows.SignalReport.Course;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a host concludes from its readings of one signal. */
class SignalHistoryTest {
    private final SignalHistory history = new SignalHistory();
    private Absences absences = Absences.NONE;
    private String occasion = "";

    private SignalReport read(int second, SignalReading reading) {
        return history.add(reading, Instant.ofEpochSecond(second), occasion, absences);
    }

    private SignalReport read(int second, PartState state) {
        return read(second, SignalReading.of(state.signal(), List.of(ObservedPart.of(state, "part"))));
    }

    private Course repairAt(int second, long bytes) {
        ObservedPart repair = ObservedPart.of(REPAIR_RUNNING, "Repair").withBytes(bytes, 100);
        return read(second, SignalReading.of(Signal.STORAGE, List.of(repair))).course();
    }

    private void see(int second, WindowsNodeState state) {
        absences = absences.after(List.of(new WindowsCluster.Node("HV2", state)), Instant.ofEpochSecond(second));
    }

    @Test
    void aStateLastsFromItsSecondReadingInARow() {
        assertThat(read(0, WITNESS_NOT_ONLINE).lasting()).isEmpty();
        assertThat(read(10, WITNESS_ONLINE).lasting()).isEmpty();
        assertThat(read(20, WITNESS_NOT_ONLINE).lasting()).isEmpty();
        assertThat(read(30, WITNESS_NOT_ONLINE).lasting()).containsExactly(WITNESS_NOT_ONLINE);
    }

    @Test
    void aFailedQueryDoesNotEndAFault() {
        read(0, WITNESS_NOT_ONLINE);
        read(10, WITNESS_NOT_ONLINE);

        assertThat(read(20, SignalReading.unknown(Signal.WITNESS, "denied")).lasting())
                .containsExactly(WITNESS_NOT_ONLINE);
    }

    @Test
    void theDisksOfANodeGetFiveMinutesToFollowItBack() {
        see(0, WindowsNodeState.DOWN);
        read(0, POOL_DISK_LOST);

        assertThat(read(299, POOL_DISK_LOST).lasting()).isEmpty();
        read(300, POOL_DISK_LOST);
        assertThat(read(331, POOL_DISK_LOST).lasting()).containsExactly(POOL_DISK_LOST);
    }

    @Test
    void theDiskOfAnAbsentNodeDoesNotInheritTheFaultOfAnother() {
        ObservedPart broken = ObservedPart.of(POOL_DISK_LOST, "broken");
        ObservedPart absent = ObservedPart.of(POOL_DISK_LOST, "absent");
        read(0, SignalReading.of(Signal.POOL, List.of(broken)));
        read(40, SignalReading.of(Signal.POOL, List.of(broken)));
        see(50, WindowsNodeState.DOWN);

        assertThat(read(50, SignalReading.of(Signal.POOL, List.of(broken, absent)))
                        .lasting())
                .containsExactly(POOL_DISK_LOST);
        assertThat(read(60, SignalReading.of(Signal.POOL, List.of(absent))).lasting())
                .isEmpty();
    }

    @Test
    void aDiskIsNotBlamedBeforeWindowsCanHaveMissedItsNode() {
        read(0, POOL_DISK_LOST);

        assertThat(read(30, POOL_DISK_LOST).lasting()).isEmpty();
        assertThat(history.awaitsConfirmation(Instant.ofEpochSecond(30))).isTrue();
        assertThat(read(40, POOL_DISK_LOST).lasting()).containsExactly(POOL_DISK_LOST);
        assertThat(history.awaitsConfirmation(Instant.ofEpochSecond(40))).isFalse();
    }

    @Test
    void maintenanceModeLastsAfterFiveMinutes() {
        read(0, POOL_DISK_IN_MAINTENANCE);

        assertThat(read(300, POOL_DISK_IN_MAINTENANCE).lasting()).isEmpty();
        assertThat(read(301, POOL_DISK_IN_MAINTENANCE).lasting()).containsExactly(POOL_DISK_IN_MAINTENANCE);
    }

    @Test
    void storageIsSettledByTwoWholeReadingsForOneOccasion() {
        read(0, VIRTUAL_DISK_HEALTHY);
        occasion = "hv1 resumed";

        assertThat(read(60, VIRTUAL_DISK_HEALTHY).course()).isEqualTo(Course.CHANGING);
        assertThat(read(89, VIRTUAL_DISK_HEALTHY).course()).isEqualTo(Course.CHANGING);
        assertThat(read(90, VIRTUAL_DISK_HEALTHY).course()).isEqualTo(Course.SETTLED);
        read(100, SignalReading.unknown(Signal.STORAGE, "denied"));
        assertThat(read(110, VIRTUAL_DISK_HEALTHY).course()).isEqualTo(Course.CHANGING);
    }

    @Test
    void aRepairAfterAPauseIsExpectedUntilItStallsForAnHour() {
        see(0, WindowsNodeState.DRAINED);

        assertThat(repairAt(60, 0)).isEqualTo(Course.AFTER_PAUSE);
        assertThat(repairAt(3000, 5)).isEqualTo(Course.AFTER_PAUSE);
        assertThat(repairAt(6599, 5)).isEqualTo(Course.AFTER_PAUSE);
        assertThat(repairAt(6600, 5)).isEqualTo(Course.STALLED);
    }

    @Test
    void aLaterPauseDoesNotExplainEarlierDamage() {
        read(0, VIRTUAL_DISK_DEGRADED);
        read(10, VIRTUAL_DISK_DEGRADED);
        see(15, WindowsNodeState.PAUSED);

        assertThat(read(20, VIRTUAL_DISK_DEGRADED).course()).isEqualTo(Course.CHANGING);
    }

    @Test
    void aPauseExplainsDamageThatWasReadJustBeforeThePollShowedIt() {
        read(0, VIRTUAL_DISK_DEGRADED);
        see(2, WindowsNodeState.PAUSED);

        assertThat(read(10, VIRTUAL_DISK_DEGRADED).course()).isEqualTo(Course.AFTER_PAUSE);
    }

    @Test
    void afterASecondNodeWasOutTheStorageIsUnprovenUntilARepairHasEnded() {
        see(0, WindowsNodeState.DRAINED);
        read(10, VIRTUAL_DISK_DEGRADED);
        see(20, WindowsNodeState.DOWN);
        assertThat(read(30, VIRTUAL_DISK_DEGRADED).course())
                .as("the paused node's own reboot")
                .isEqualTo(Course.AFTER_PAUSE);

        absences = absences.after(
                List.of(
                        new WindowsCluster.Node("HV2", WindowsNodeState.DRAINED),
                        new WindowsCluster.Node("HV3", WindowsNodeState.DOWN)),
                Instant.ofEpochSecond(40));
        assertThat(read(600, VIRTUAL_DISK_DEGRADED).course()).isEqualTo(Course.AFTER_ABSENCE);
        assertThat(repairAt(610, 5)).isEqualTo(Course.AFTER_ABSENCE);
        assertThat(read(620, SignalReading.unknown(Signal.STORAGE, "slow")).course())
                .isEqualTo(Course.AFTER_ABSENCE);
        assertThat(read(630, VIRTUAL_DISK_DEGRADED).course()).isEqualTo(Course.AFTER_PAUSE);
    }

    @Test
    void aPartitionedNetworkIsMarkedOnceItHasBeenUp() {
        assertThat(read(0, PartState.NETWORK_PARTITIONED).reading().parts()).hasSize(1);
        read(10, PartState.NETWORK_UP);

        assertThat(read(20, PartState.NETWORK_PARTITIONED).reading().parts())
                .contains(ObservedPart.of(PartState.NETWORK_WAS_UP, "part"));
    }

    @Test
    void aSignalIsUnreadableAfterTenMinutes() {
        read(0, SignalReading.unknown(Signal.POOL, "denied"));

        assertThat(read(599, SignalReading.unknown(Signal.POOL, "slow")).course())
                .isEqualTo(Course.CHANGING);
        assertThat(read(600, SignalReading.unknown(Signal.POOL, "slow")).course())
                .isEqualTo(Course.UNREADABLE);
    }
}
