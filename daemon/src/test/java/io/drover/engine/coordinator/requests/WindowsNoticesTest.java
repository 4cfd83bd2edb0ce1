package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.WindowsModel;
import io.drover.model.NodeId;
import io.drover.model.update.DrainPolicy;
import io.drover.model.windows.PartState;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WindowsNoticesTest {
    private final WindowsModel windows = new WindowsModel(2);

    private Verdict drain(boolean force) {
        return Intake.answer(
                windows.cluster.view(),
                new Request.Drain(
                        new Request.Context("ada", "", true, ""),
                        new NodeId("hv1"),
                        Optional.empty(),
                        Optional.empty(),
                        DrainPolicy.DEFAULT.withForce(force)));
    }

    private String notes(boolean force) {
        return String.join("\n", ((Verdict.Planned) drain(force)).plan().notes());
    }

    @Test
    void aDrainDuringARepairNeedsForce() {
        windows.signals(read -> read.with(PartState.SPACES_DIRECT, "").with(PartState.REPAIR_RUNNING, "v1-Repair"));

        assertThat(((Verdict.Refused) drain(false)).problem().why()).contains("lacks redundancy");
        assertThat(notes(true)).contains("do not reboot it yet: the storage of WIN lacks redundancy");
    }

    @Test
    void aFailedWitnessOnlyWarns() {
        windows.signals(read -> read.with(PartState.WITNESS_NOT_ONLINE, "share"));

        assertThat(notes(false)).contains("do not reboot it yet: the witness");
    }

    @Test
    void olderStorageNeedsMaintenanceModeByHand() {
        windows.signals(read -> read.with(PartState.SPACES_DIRECT_BEFORE_2022, ""));

        assertThat(notes(false))
                .contains(
                        "one copy less", "-eq 'HV1' | Enable-StorageMaintenanceMode", "Disable-StorageMaintenanceMode");
    }

    @Test
    void aSoundClusterGivesNoWarning() {
        assertThat(notes(false)).doesNotContain("warning", "reboot", "copy");
    }
}
