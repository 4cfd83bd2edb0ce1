package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.engine.coordinator.status.Inspection;
import io.drover.hyperv.administration.HostReader;
import io.drover.hyperv.wsman.ReadOnlySession;
import io.drover.hyperv.wsman.WsmanSession;
import io.drover.model.inspection.Acceptances;
import io.drover.model.inspection.EstateFinding;
import io.drover.model.inspection.EstateFinding.Level;
import io.drover.model.inspection.EstateReport;
import io.drover.model.inspection.EstateVerdict;
import io.drover.model.inspection.InspectionCheck;
import io.drover.model.inspection.InspectionReport;
import io.drover.model.inspection.JudgedHost;
import io.drover.model.report.HostReading;
import io.drover.sim.hypervadapter.Emulated;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an inspection finds on emulated hosts, of which HV1 and HV2 are a Windows cluster with the role web on HV1. */
@Tag("integration")
class InspectionFindingsTest extends ControlFixture {
    @Override
    EmulatedHostsSettings settings() {
        return super.settings().of(3, 0);
    }

    @BeforeEach
    void form() throws Exception {
        post(
                "cluster?nodes=hv1,hv2",
                "vm/create?vm=web&host=hv1&folder=C:%5CClusterStorage%5CVolume1%5Cweb",
                "cluster/role?vm=web",
                "vm/create?vm=erp&host=hv3&on=false&folder=D:%5Cerp");
        advance(60);
    }

    private HostReading read(String host) {
        try (ReadOnlySession session =
                new ReadOnlySession(WsmanSession.of(Emulated.settings(hosts, host), _ -> {}), Duration.ofMinutes(2))) {
            HostReader reader = new HostReader(session);
            return reader.read(reader.names(), _ -> {});
        }
    }

    /** Plays requests that are separated by spaces, and inspects all hosts. */
    private InspectionReport after(String requests) throws Exception {
        post(requests.split(" +", -1));
        return judged(hosts.hostNames().stream().map(this::read));
    }

    private InspectionReport judged(Stream<HostReading> readings) {
        return Inspection.report(
                Inspection.apart(readings.toList(), 0, hosts.site().timeline().instant()), Acceptances.NONE);
    }

    private HostReading inDomain(String name, String domain) {
        HostReading host = read(name);
        return new HostReading(
                name + domain,
                host.guests(),
                host.memoryFree(),
                host.cpus(),
                host.switches(),
                host.surveyed(),
                host.abilities(),
                host.windows(),
                host.checks(),
                host.patches(),
                host.recentErrors(),
                host.gaps());
    }

    @Test
    void twoDomainsMayHaveClustersAndHostsOfTheSameNames() throws Exception {
        List<HostReading> sound = List.of(inDomain("hv1", ".a.test"), inDomain("hv2", ".a.test"));
        post("cluster/witness?state=failed");

        InspectionReport report = judged(
                Stream.concat(sound.stream(), Stream.of(inDomain("hv1", ".b.test"), inDomain("hv2", ".b.test"))));

        assertThat(report.estates())
                .extracting(EstateReport::name, EstateReport::verdict)
                .containsExactly(
                        tuple("WINCLUSTER.a.test", EstateVerdict.HEALTHY),
                        tuple("WINCLUSTER.b.test", EstateVerdict.DEGRADED));
        assertThat(report.hosts())
                .filteredOn(JudgedHost::isReady)
                .map(JudgedHost::name)
                .containsExactly("hv1.a.test", "hv2.a.test");
    }

    @Test
    void aNodeThatWasNotReadStaysInItsClusterWhichPassesNoCheckOfEachHost() {
        HostReading.Gap gap = new HostReading.Gap(HostReading.Part.HOST, "it cannot be reached", "");

        InspectionReport report =
                judged(Stream.of(read("hv1"), HostReading.unread("hv2", gap), HostReading.unread("other", gap)));

        assertThat(report.estates())
                .extracting(EstateReport::name, EstateReport::verdict)
                .containsExactly(
                        tuple("WINCLUSTER", EstateVerdict.INCOMPLETE), tuple("other", EstateVerdict.UNREACHABLE));
        assertThat(report.estates().getFirst().checks().entrySet())
                .filteredOn(check -> check.getValue() == InspectionCheck.Outcome.PASSED)
                .map(Map.Entry::getKey)
                .containsExactly(
                        InspectionCheck.NODES, InspectionCheck.QUORUM, InspectionCheck.NETWORKS, InspectionCheck.ROLES);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        vm/stall?vm=web | CRITICAL | disks_stalled | VM web is stalled
        vm/state?vm=erp&to=running vm/stall?vm=erp | CRITICAL | disks_stalled | VM erp is stalled
        misbehave?name=heartbeat-lost&host=hv1 | CRITICAL | no_heartbeat | VM web is silent
        host/link?host=hv1&on=false | CRITICAL | failing_probe | VMs that use it: web
        host/link?host=hv2&on=false | WARNING | failing_probe | has lost its network
        host/volume?host=hv3&drive=D:&used=91 | WARNING | local_volume_full | has only 90GiB of 1000GiB free, and erp
        class?name=Win32_Volume&fault=empty | NOT_CHECKED | volumes | the local volumes of hv3
        cluster/pool?used=60 | ADVICE | notice | too little to repair the loss of a disk
        cluster/pool?used=99&thin=true | WARNING | pool_full | the thin volume Volume1
        cluster/witness?share=%5C%5CHV2.drover.test%5Cq | WARNING | witness_inside | its own node hv2
        cluster/witness?share=%5C%5Cweb%5Cq | WARNING | witness_inside | its own VM web
        vm/report?vm=web&item=NetworkAddressIPv4&data=192.0.2.7 cluster/witness?share=%5C%5C192.0.2.7%5Cq | WARNING | witness_inside | its own VM web
        cluster/volume?host=hv2&state=no-access | CRITICAL | volume_without_access | node hv2 of the Windows cluster
        cluster/volume?state=no-access | CRITICAL | volume_without_access | WINCLUSTER has no access
        host/event?host=hv2&source=Microsoft-Windows-FailoverClustering&code=1135&count=3 host/event?host=hv2&source=Microsoft-Windows-Hyper-V-VmSwitch&code=22&error=false | ADVICE | recent_errors | hv2 has logged errors in the last day: FailoverClustering 1135
            vm/branch?vm=erp&folder=D:%5Cerp | ADVICE | unmerged_disks | the disks of erp
        vm/copy?vm=erp&as=replica&to=hv2 vm/memory?vm=erp&host=hv3&mib=4096 | ADVICE | settings_differ | the primary has 4GiB
        host/event?host=hv2&source=Microsoft-Windows-WHEA-Logger&code=47&count=500 host/event?host=hv2&source=Microsoft-Windows-WHEA-Logger&code=18 | CRITICAL | hardware_fault | a fatal hardware error
        """)
    void eachFaultIsOneFinding(String requests, Level level, String kind, String text) throws Exception {
        assertThat(after(requests).findings())
                .filteredOn(finding -> finding.kind().equals(kind))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.level()).isEqualTo(level);
                    assertThat(finding.text()).contains(text);
                });
    }

    @Test
    void whatEndangersNoVmIsNoProblem() throws Exception {
        InspectionReport inspection =
                after("host/volume?host=hv3&drive=C:&used=99 host/volume?host=hv1&drive=C:&used=99"
                        + " host/volume?host=hv3&drive=D:&used=90 vm/checkpoint?vm=erp vm/backup?vm=web&step=merge"
                        + " cluster/pool?used=50&thin=true");

        assertThat(inspection.findings())
                .extracting(EstateFinding::level, EstateFinding::text)
                .containsExactly(tuple(
                        Level.ADVICE, "role web cannot leave hv1 in a drain: it has to wait for a merge of its disks"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        cluster/network?name=b&state=partitioned&adapter=Remote%20NDIS%20Compatible%20Device | HEALTHY | YES YES
        cluster/network?name=a&state=up cluster/network?name=b&state=partitioned | HEALTHY | YES YES
        cluster/network?name=a&state=up cluster/network?name=b&state=down | DEGRADED | YES YES
        cluster/network?name=a&state=up&role=0 cluster/network?name=b&state=partitioned | DEGRADED | NO NO
        cluster/network?name=a&state=up cluster/interface?host=hv2&state=failed | DEGRADED | NO YES
        cluster/network?name=a&state=up cluster/network?name=b&state=up cluster/interface?host=hv2&state=failed | DEGRADED | YES YES
        cluster/witness?share=%5C%5Chv2%5Cq | DEGRADED | YES NO
        """)
    void aFaultHoldsUpOnlyTheRebootsThatItEndangers(String requests, EstateVerdict verdict, String mayGoDown)
            throws Exception {
        InspectionReport inspection = after(requests);

        assertThat(inspection.verdict()).isEqualTo(verdict);
        assertThat(inspection.hosts().subList(0, 2))
                .map(host -> host.mayGoDown().grade().name())
                .containsExactly(mayGoDown.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({
        "class?name=MSCluster_Node&fault=denied, INCOMPLETE, Administrators",
        "class?name=MSCluster_Cluster&fault=denied, INCOMPLETE, Administrators",
        "class?name=MSCluster_Node&fault=absent, INCOMPLETE, Get-ClusterNode",
        "misbehave?name=cluster-silent, NO_CLUSTER, Get-ClusterNode"
    })
    void onlyTheSilenceOfItsServiceSpeaksAgainstAClustersQuorum(String request, EstateVerdict verdict, String remedy)
            throws Exception {
        InspectionReport inspection = after(request);

        assertThat(inspection.verdict()).isEqualTo(verdict);
        assertThat(inspection.findings())
                .filteredOn(finding -> finding.kind().equals("windows_cluster"))
                .extracting(EstateFinding::remedy)
                .hasSize(2)
                .allMatch(text -> text.contains(remedy));
    }
}
