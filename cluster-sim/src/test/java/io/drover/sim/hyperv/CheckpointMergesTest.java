package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.host.Backups;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an owner does with checkpoints and files, none of which loses data. */
class CheckpointMergesTest extends DefinitionImportFixture {
    @AfterEach
    void nothingIsLost() {
        assertThat(hosts.losses()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void anyCheckpointOfAChainMergesUnderARunningGuest(int which) throws IOException {
        List<String> all = List.of(checkpoint(hv1, 2), checkpoint(hv1, 2), checkpoint(hv1, 32768));
        assertThat(setting(hv1, all.get(2), "VirtualSystemType")).endsWith(":Recovery");

        delete(hv1, all.get(which));

        assertThat(disks()).hasSize(3);
        assertThat(hv1.query("SELECT * FROM Msvm_StorageAllocationSettingData WHERE InstanceID LIKE '"
                        + all.get((which + 1) % 3) + "%'"))
                .hasSize(1);
        change(hv1, 3);
        assertThat(apply(hv1, all.get((which + 1) % 3))).isEqualTo("7");
        assertThat(apply(hv1, all.get((which + 2) % 3))).isEqualTo("7");
        change(hv1, 2);
    }

    @Test
    void aForkMergesOnceItsOtherBranchIsGone() throws IOException {
        List<String> both = branches();

        delete(hv1, both.get(0));
        assertThat(disks()).hasSize(3);
        delete(hv1, both.get(1));

        assertThat(disks()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSuspendedMergeWaitsOrResumesAtRealization(boolean resumes) throws IOException {
        hosts.misbehave("HV2", Misbehaviour.PENDING_MERGE_RESUMES, resumes);
        allowMerges(hv1, 0);
        delete(hv1, checkpoint(hv1, 32768));
        assertThat(disks()).hasSize(2);

        failOver(true);

        assertThat(disks()).hasSize(resumes ? 1 : 2);
        allowMerges(hv2, 1);
        assertThat(disks()).hasSize(1);
    }

    @Test
    void aBackupOnAHostThatHasLostTheVmCannotMergeOpenDisks() throws IOException {
        Backups backup = new Backups(hosts.host("HV1"), hosts.host("HV1").vm(VM).orElseThrow());
        backup.goTo(Backups.Step.READ);
        assertThat(ended(hv1, hv1.requestState(VM, 3))).isEqualTo("7");
        copy(ROOT, COPY);
        register(hv2, COPY);
        change(hv2, 2);

        backup.goTo(Backups.Step.DONE);

        assertThat(disks()).hasSize(2);
    }

    @Test
    void aMoveOfTheConfigurationAloneLeavesTheDisks() throws IOException {
        String checkpoint = checkpoint(hv1, 2);
        String move =
                migrationParameters(VM, "", "32769") + roots("NewSystemSettingData", COPY, "Configuration", "Snapshot");

        Caller.Answer answer = hv1.migration("MigrateVirtualSystemToHost", move);
        advance(5);

        assertThat(ended(hv1, answer)).isEqualTo("7");
        assertThat(listing(ROOT + "\\Virtual Machines")).isEmpty();
        assertThat(listing(ROOT + "\\Snapshots")).isEmpty();
        assertThat(listing(COPY + "\\Virtual Machines")).hasSize(3);
        assertThat(setting(hv1, checkpoint, "ConfigurationDataRoot")).isEqualTo(COPY);
        assertThat(disks()).hasSize(2);
    }

    @Test
    void aMoveToAnotherHostsDriveTakesAllBranchesAlong() throws IOException {
        List<String> both = branches();
        String type = "Msvm_StorageAllocationSettingData";
        String disk = Caller.text(
                hv1.query("SELECT * FROM " + type + " WHERE InstanceID LIKE 'Microsoft:" + VM + "%'")
                        .get(0),
                "InstanceID");
        String move = migrationParameters(VM, "HV2", "32771")
                + roots("NewSystemSettingData", "D:\\vm", "Configuration", "Snapshot")
                + Caller.instance(
                        "NewResourceSettingData",
                        type,
                        "string InstanceID " + disk,
                        "string HostResource[] D:\\vm\\top.avhdx");

        Caller.Answer answer = hv1.migration("MigrateVirtualSystemToHost", move);
        advance(10);

        assertThat(ended(hv1, answer)).isEqualTo("7");
        assertThat(disks()).isEmpty();
        change(hv2, 3);
        assertThat(apply(hv2, both.get(1))).isEqualTo("7");
        change(hv2, 2);
    }
}
