package io.drover.sim.lab;

import static io.drover.sim.lab.ReplicaPair.idOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** VMs are seen, added and followed whatever Hyper-V calls them. These VMs are on the share. */
interface VmNameSteps extends ReplicaPairSteps {
    @Test
    @Tag("long")
    @Order(WITH_MORE_VMS + 1)
    default void vmsWithOddNamesAreAddedMigratedAndRestarted() throws Exception {
        List<String> odd = List.of(".NET Build", "Dev/Test", "Is it? ", "\ud83d\ude80 launch");
        for (String name : odd) {
            createAs("odd" + odd.indexOf(name), name, "node2");
        }
        List<String> names = odd.stream().map(name -> VmId.of(name).value()).toList();
        cluster().until(() -> assertThat(unclusteredOn("node2")).containsAll(names));
        assertThat(cluster().run("vm discover --node node2")).contains(odd);

        cluster().succeeds("vm", "add", "Is it? ");
        cluster().run("vm add --all");
        names.forEach(name -> cluster().awaitRunning(name, "node2"));
        assertThat(cluster().succeeds("vm", "show", "Dev/Test").out()).contains("odd1.vhdx");

        migrateToNode1(names);
        for (int i = 0; i < odd.size(); i++) {
            cluster().awaitTruth("odd" + i, "restarts 0 hosts HV2>HV1");
        }
        cluster().control("vm/crash?vm=.NET Build");
        cluster().awaitTruth("odd0", "restarts 1 hosts HV2>HV1");
        cluster().until(() -> assertThat(cluster().story()).contains("its worker process has quit unexpectedly"));
    }

    @Test
    @Tag("long")
    @Order(WITH_MORE_VMS + 2)
    default void vmsOfOneNameAreToldApart() throws Exception {
        createAs("first", "twin", "node2");
        createAs("second", "twin", "node2");
        createAs("third", "twin", "node1");
        List<String> names = Stream.of("first", "second")
                .map(vm -> new VmId("twin").qualifiedBy(idOf(vm)).value())
                .toList();

        // The third takes the name that one of the others is known by on their host.
        cluster().until(() -> assertThat(unclusteredOn("node2")).containsAnyElementsOf(names));
        cluster().run("vm add " + idOf("third"));
        cluster().awaitRunning("twin", "node1");
        cluster().until(() -> assertThat(unclusteredOn("node2")).containsAll(names));
        cluster().run("vm add --all");
        names.forEach(name -> cluster().awaitRunning(name, "node2"));

        migrateToNode1(names);
        cluster().awaitTruth("first", "restarts 0 hosts HV2>HV1");
        cluster().awaitTruth("second", "restarts 0 hosts HV2>HV1");
        cluster().awaitTruth("third", "restarts 0 hosts HV1");
    }

    @Test
    @Tag("long")
    @Order(WITH_MORE_VMS + 3)
    default void aVmThatSomebodyRenamesAndMovesIsFollowed() throws Exception {
        cluster().add("wanderer", "node2", "");

        cluster().control("vm/rename?vm=wanderer&to=settler");
        cluster().control("vm/move?vm=settler&to=hv1");

        cluster().awaitRunning("wanderer", "node1");
        cluster().until(() -> assertThat(unclusteredOn("node1")).doesNotContain("settler"));
        cluster().awaitTruth("wanderer", "restarts 0 hosts HV2>HV1");
    }

    /** The emulator derives a VM's GUID and folder from its first name. */
    private void createAs(String first, String name, String node) throws Exception {
        cluster().create(first, node, "&mib=128");
        cluster().control("vm/rename?vm=" + first + "&to=" + URLEncoder.encode(name, StandardCharsets.UTF_8));
    }

    private void migrateToNode1(List<String> names) {
        List<String> command = new ArrayList<>(List.of("vm", "migrate", "--to", "node1", "--wait", "--yes"));
        command.addAll(names);
        cluster().succeeds(command.toArray(String[]::new));
    }

    private List<String> unclusteredOn(String node) throws IOException {
        return pair().json("node show " + node)
                .findPath("otherVms")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }
}
