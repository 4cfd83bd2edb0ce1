package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.drover.model.VmId;
import io.drover.sim.hyperv.EmulatedHosts;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** VMs are seen, added and followed whatever Hyper-V calls them. */
@WithClusters
class HypervNamesTest {
    private static final List<String> ODD = List.of(".NET Build", "Dev/Test", "Is it? ", "\ud83d\ude80 launch");

    @Test
    void namesDecideNothing(Clusters clusters) throws Exception {
        HypervCluster cluster = clusters.hyperv();
        for (String name : ODD) {
            createAs(cluster, "odd" + ODD.indexOf(name), name, "node1");
        }
        createAs(cluster, "first", "twin", "node1");
        createAs(cluster, "second", "twin", "node1");
        createAs(cluster, "third", "twin", "node2");
        List<String> names = Stream.concat(
                        ODD.stream().map(name -> VmId.of(name).value()), Stream.of(twin("first"), twin("second")))
                .toList();

        // The third takes the name that the first is known by on another host.
        cluster.awaitUnclustered(twin("second"), "node1");
        cluster.run("vm add " + guid("third"));
        cluster.awaitRunning("twin", "node2");
        cluster.until(() -> assertThat(outside(cluster, "node1")).containsExactlyInAnyOrderElementsOf(names));
        Command.Result drain = cluster.tryRun("node drain node1 --wait");
        assertThat(drain.code()).as(drain.all()).isNotZero();
        cluster.run("node resume node1");

        cluster.succeeds("vm", "add", "Is it? ");
        cluster.run("vm add --all");
        names.forEach(name -> cluster.awaitRunning(name, "node1"));
        assertThat(cluster.succeeds("vm", "show", "Dev/Test").out()).contains("odd1.vhdx");

        cluster.add("wanderer", "node2", "");
        cluster.control("vm/rename?vm=wanderer&to=settler");
        cluster.control("vm/move?vm=settler&to=hv3");
        cluster.awaitRunning("wanderer", "node3");
        assertThat(outside(cluster, "node3")).isEmpty();

        for (String name : Stream.concat(names.stream(), Stream.of("twin")).toList()) {
            cluster.succeeds("vm", "set", name, "possibleOwners=node1,node2");
        }
        cluster.run("node drain node1 --wait");
        names.forEach(name -> cluster.awaitRunning(name, "node2"));
        cluster.run("node resume node1");
        cluster.crash("node2");
        names.forEach(name -> cluster.awaitRunning(name, "node1"));
        for (String first : List.of("odd0", "odd1", "odd2", "odd3", "first", "second")) {
            cluster.awaitTruth(first, "restarts 1 hosts HV1>HV2>HV1");
        }
        cluster.awaitTruth("third", "restarts 1 hosts HV2>HV1");
        cluster.awaitTruth("wanderer", "restarts 0 hosts HV2>HV3");
        assertThat(cluster.run("vm discover --node node1")).contains(ODD);

        cluster.control("vm/crash?vm=.NET Build");
        cluster.awaitTruth("odd0", "restarts 2 hosts HV1>HV2>HV1");
        cluster.until(() -> assertThat(cluster.story()).contains("its worker process has quit unexpectedly"));
    }

    /** The emulator derives a VM's GUID and folder from its first name. */
    private static void createAs(HypervCluster cluster, String first, String name, String node) throws Exception {
        cluster.create(first, node, "");
        cluster.control("vm/rename?vm=" + first + "&to=" + URLEncoder.encode(name, StandardCharsets.UTF_8));
    }

    private static String guid(String first) {
        return EmulatedHosts.spec(first).id();
    }

    private static String twin(String first) {
        return new VmId("twin").qualifiedBy(guid(first)).value();
    }

    private static List<String> outside(HypervCluster cluster, String node) throws IOException {
        List<String> names = new ArrayList<>();
        new ObjectMapper()
                .readTree(cluster.tryRun("node show " + node + " -o json").out())
                .findPath("otherVms")
                .forEach(name -> names.add(name.asText()));
        return names;
    }
}
