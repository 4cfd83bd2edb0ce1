package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.drover.sim.hyperv.storage.GuestTicks;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three hosts that are in production, with eighty VMs of all kinds, come under care. */
@WithClusters
class HypervEstateTest {
    /** The VMs that no other host could start, with a part of the reason. */
    private static final Map<String, String> UNPROTECTED = Map.of(
            "own-key", "lacks the key of its TPM",
            "lun", "pass-through disk",
            "dda", "a device of its host",
            "local", "its host's own disks",
            "old", "cannot run configuration version 5.0");

    private HypervCluster cluster;

    @BeforeEach
    void bringUp(Clusters clusters) throws Exception {
        cluster = clusters.hyperv();
        cluster.control("host?host=hv3&windows=2019");
        for (String host : List.of("hv1", "hv2", "hv3")) {
            cluster.control("host?host=" + host + "&gpu=true&fibre-channel=true&keys-of=hv1");
        }
        for (Map.Entry<String, String> vm : vms().entrySet()) {
            cluster.control("vm/create?vm=" + vm.getKey() + vm.getValue());
        }
        cluster.control("vm/copy?vm=plain-1&as=replica&to=hv3");
        cluster.control("vm/copy?vm=plain-1&as=test-replica&to=hv3");
        cluster.control("vm/backup?vm=plain-2&step=read");
        cluster.control("vm/report?vm=plain-3&item=FullyQualifiedDomainName&data=shop.corp.example");
    }

    private static Map<String, String> vms() {
        Map<String, String> vms = new TreeMap<>(Map.of(
                "own-key", "&host=hv2&with=tpm",
                "lun", "&host=hv1&with=pass-through-disk",
                "dda", "&host=hv2&with=dda",
                "local", "&host=hv3&folder=D:\\vms\\local",
                "old", "&host=hv3&version=5.0",
                "gpu", "&host=hv1&with=gpu-partition",
                "san", "&host=hv2&with=fibre-channel",
                "sql-a", "&host=hv1&with=shared-disk",
                "sql-b", "&host=hv2&with=shared-disk",
                "template", "&host=hv3&on=false"));
        for (int i = 1; i <= 10; i++) {
            vms.put("desktop-" + i, "&host=hv1&with=tpm,dynamic-memory");
            vms.put("elastic-" + i, "&host=hv3&with=dynamic-memory");
        }
        for (int i = 1; i <= 50; i++) {
            vms.put("plain-" + i, "&host=hv" + (i % 3 + 1) + "&mib=" + (512 << (i % 4)));
        }
        return vms;
    }

    @Test
    void existingVmsAreDiscoveredAndAdded() throws Exception {
        vmsOutsideTheClusterAreShownAndStandInTheWayOfAReboot();
        aNameThatNoHostHasIsRefusedWithTheNearMiss();
        twoCommandsBringAllUnderProtectionLevelAndDisturbNoGuest();
    }

    private void vmsOutsideTheClusterAreShownAndStandInTheWayOfAReboot() {
        cluster.awaitStatus("(?m)^(unclustered)? +on node2: dda, own-key, plain-1 and 18 more$");

        Command.Result run = cluster.tryRun("maintenance run --nodes node2 --command false");

        assertThat(run.code()).as(run.all()).isOne();
        assertThat(run.all())
                .contains("it is not in the cluster", "allow such VMs to stay")
                .doesNotContain("running the command");
        assertThat(cluster.tryRun("node drain node2 --dry-run").all()).contains("dda", "it is not in the cluster");
    }

    private void aNameThatNoHostHasIsRefusedWithTheNearMiss() {
        Command.Result add = cluster.tryRun("vm add tempalte --memory 1GiB");

        assertThat(add.code()).as(add.all()).isNotZero();
        assertThat(add.err()).contains("no host has a VM of that name", "template");
    }

    private void twoCommandsBringAllUnderProtectionLevelAndDisturbNoGuest() throws Exception {
        assertThat(vms()).hasSize(80);
        // A host's hardware and keys are read twice a minute.
        cluster.until(() -> assertThat(cluster.run("vm discover"))
                .containsPattern("old .*migration only")
                .containsPattern("desktop-1 .*highly available")
                .containsPattern("plain-3 .*shop.corp.example")
                .containsPattern("plain-1 +node3 .*it is a replica"));

        String added = cluster.run("vm add --all");

        UNPROTECTED.forEach(
                (vm, why) -> assertThat(added).containsPattern("(?m)^" + vm + " +Added .*migration only .*" + why));
        assertThat(added).containsPattern("plain-1 +LeftOut .*replica");
        cluster.awaitStatus("vms +80: (79 Running, 1 Off|1 Off, 79 Running)");
        for (JsonNode vm : cluster.vms()) {
            String name = vm.path("name").asText();
            assertThat(vm.path("care").asText())
                    .as(name)
                    .isEqualTo(UNPROTECTED.containsKey(name) ? "Moved" : "Protected");
        }
        assertThat(cluster.field("plain-3", "memory")).isEqualTo(Long.toString(4L << 30));
        assertThat(cluster.status()).doesNotContain("unclustered");
        assertThat(cluster.run("vm add --all")).doesNotContain("Added");
        assertThat(cluster.report("touches"))
                .as("the only changes are to the two automatic actions of highly available VMs")
                .isSubsetOf(vms().keySet().stream()
                        .filter(vm -> !UNPROTECTED.containsKey(vm))
                        .flatMap(vm -> Stream.of(1, 2).map(times -> vm + " CALLER ModifySystemSettings " + times))
                        .toList());
        GuestTicks truth = cluster.truth();
        assertThat(truth.vms()).hasSize(79).allSatisfy(vm -> {
            assertThat(truth.restarts(vm)).isZero();
            assertThat(truth.hosts(vm)).hasSize(1);
        });
    }
}
