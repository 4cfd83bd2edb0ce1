package io.drover.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.history.GuestLog;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.GuestPoll;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectionLevel;
import io.drover.proto.v1.VmAvailability;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a guest's run counts as on a host that the VM's record has never named. */
class UnidentifiedGuestsTest {
    private static final VmId WEB = new VmId("web");
    private static final String FILES = "\\\\fs\\vms\\web.vmcx";

    enum Finding {
        THE_VM,
        A_COPY,
        NO_RECORD
    }

    @ParameterizedTest
    @CsvSource({
        "THE_VM, false, 0, 0",
        "NO_RECORD, true, 0, 0",
        "NO_RECORD, false, 0, 40",
        "A_COPY, false, 40, 0",
    })
    void whatTheHostKnewThenDecides(Finding finding, boolean hasTheVmsFiles, int down, int unknown) {
        ClusterModel cluster = ClusterModel.of(3)
                .running(
                        Specs.of("web", 4)
                                .knownAs("5a17", FILES)
                                .withProtectionLevel(ProtectionLevel.MOVED)
                                .withUnleased(true),
                        "hv1");
        RecordedCluster watched = new RecordedCluster(cluster);
        watched.pass(30);
        cluster.host("hv1").powerOff();
        watched.pass(50);
        cluster.ask(new Request.ConfirmDead(
                new Request.Context("admin", "it is off", false, ""), new NodeId("hv1"), false));
        watched.pass(10);
        GuestStatus guest = new GuestStatus(WEB, GuestState.RUNNING, 0, false, "")
                .withHypervisorId("5A17")
                .withDefinition(hasTheVmsFiles ? FILES : "R:\\restored.vmcx");
        GuestLog log = new GuestLog(GuestLog.Stored.NOTHING, "");
        VmAvailability before = watched.uptimes().of("web", 10);
        for (int second = 0; second < 40; second++) {
            log.add(
                    new GuestPoll(
                            cluster.now(),
                            Map.of(WEB, guest),
                            finding == Finding.THE_VM ? Set.of(WEB) : Set.of(),
                            finding == Finding.A_COPY ? Set.of(WEB) : Set.of()),
                    Optional.empty());
            watched.pass(1);
        }
        watched.fetch("hv2", log);
        watched.pass(1);

        VmAvailability after = watched.uptimes().of("web", 10);
        assertThat(after.getAll().getUnplanned().getSeconds()
                        - before.getAll().getUnplanned().getSeconds())
                .isBetween((long) down, down + 3L);
        assertThat(after.getAll().getUnknown().getSeconds()).isBetween(unknown - 1L, unknown + 2L);
    }
}
