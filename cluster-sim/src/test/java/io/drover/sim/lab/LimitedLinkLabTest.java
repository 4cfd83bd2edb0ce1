package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.text.RateText;
import io.drover.proto.v1.DesiredState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Real guests leave a host at the speed of its link. */
@WithClusters
@Tag("campaign")
@Isolated("it measures time")
class LimitedLinkLabTest {
    private static final long LINK = RateText.parse("200Mbit");

    /** The share of an Ethernet link that is left for data after the headers. */
    private static final double PAYLOAD = 0.94;

    private static final List<Integer> FILLED_MIB = List.of(192, 128, 128, 64, 64, 32);

    private Path root;

    /** The bound counts the filled memory once, although the guests keep writing and some pages are sent again. */
    @Test
    void drainTakesAtMostATenthMoreThanItsLowerBound(Clusters clusters) {
        root = clusters.folder();
        LabCluster lab = clusters.configureInNamespaces(2048, 2048, 2048);
        Set<String> nodes = Set.copyOf(lab.nodes());
        nodes.forEach(lab::powerOn);
        lab.awaitAllWell(nodes);
        List<String> vms = new ArrayList<>();
        for (int filled : FILLED_MIB) {
            String vm = "vm" + vms.size();
            vms.add(vm);
            lab.addGuest(Lab.guest(vm, filled + 16), "node1", DesiredState.DESIRED_STATE_RUNNING, (long) filled << 20);
        }
        lab.awaitAllWell(nodes);
        // The bound holds only for filled memory, and a guest fills its memory before its first tick.
        for (String vm : vms) {
            Waits.until(
                    vm + " ticks",
                    Lab.LIMIT,
                    () -> !lab.truth(vm).said().ticks().isEmpty());
        }
        lab.limit("node1", LINK);

        // The first command in this process loads its classes, which says nothing about the use of the link.
        drain(lab, "--dry-run");

        long begun = System.nanoTime();
        drain(lab, "--wait", "--yes");
        double seconds = Waits.millisSince(begun) / 1e3;

        double bound =
                FILLED_MIB.stream().mapToLong(filled -> (long) filled << 20).sum() / (LINK * PAYLOAD);
        System.out.printf(Locale.ROOT, "drained in %.2f s, %.3f times the bound%n", seconds, seconds / bound);

        assertThat(seconds / bound).isBetween(1.0, 1.10);
    }

    private void drain(LabCluster lab, String... options) {
        List<String> arguments = new ArrayList<>(
                List.of("node", "drain", "node1", "--agents", lab.node("node2").address()));
        arguments.addAll(List.of(options));
        Command.Result result = Command.run(root, Map.of(), arguments);
        assertThat(result.code()).as(result.all()).isZero();
    }
}
