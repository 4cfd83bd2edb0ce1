package io.drover.sim.lab;

import static io.drover.sim.lab.ReplicaPair.CHAIN;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Leads a {@link ReplicaPair} through the loss of node1, as docs/replica.md does. The steps of {@link LostHostSteps} share
 * one loss, and each first goes on to the stage that it examines.
 */
final class HostLoss {
    /** In the order in which they follow each other. */
    enum Stage {
        NONE,
        HOST_LOST,
        QUORUM_FORCED,
        FAILED_OVER,
        HOST_BACK,
        REVERSED
    }

    private final ReplicaPair pair;
    private final HypervCluster cluster;
    private Stage stage = Stage.NONE;
    private JsonNode countersAtLoss = MissingNode.getInstance();
    private Map<String, Long> restartsAtLoss = Map.of();
    private Map<String, List<String>> touchesAtLoss = Map.of();

    HostLoss(ReplicaPair pair) {
        this.pair = pair;
        cluster = pair.cluster;
    }

    /** Goes through the stages up to this one, unless that has happened. */
    void reach(Stage wanted) throws Exception {
        for (Stage next : Stage.values()) {
            if (next.compareTo(stage) > 0 && next.compareTo(wanted) <= 0) {
                enter(next);
                stage = next;
            }
        }
    }

    /** Takes a loss that has begun to its end. */
    void end() throws Exception {
        if (stage != Stage.NONE) {
            reach(Stage.REVERSED);
        }
    }

    private void enter(Stage next) throws Exception {
        switch (next) {
            case NONE -> {}
            case HOST_LOST -> cutPower();
            // On a busy machine, the server restarts so slowly that the command asks to be run again.
            case QUORUM_FORCED ->
                cluster.until(
                        ReplicaPair.TURN, () -> cluster.run("quorum force --reason unplugged --yes --timeout=2m"));
            case FAILED_OVER -> {
                cluster.until(() -> cluster.run("replica failover --node node1 --dry-run"));
                cluster.run("replica failover --node node1 --yes --wait");
            }
            case HOST_BACK -> {
                cluster.revive("node1");
                cluster.awaitStatus("(?s)2 of 2 answer.*nodes +2: 2 Up");
            }
            case REVERSED -> {
                for (String vm : CHAIN) {
                    cluster.control("vm/replication?host=hv2&do=reverse&vm=" + vm);
                }
            }
        }
    }

    private void cutPower() throws Exception {
        pair.mend();
        pair.awaitProtected();
        cluster.until(() -> {
            JsonNode vms = cluster.vms();
            assertThat(vms.findValues("safeUntil")).hasSameSizeAs(ReplicaPair.VMS);
            assertThat(vms.findValuesAsString("startAction")).containsOnly("delayed");
        });
        restartsAtLoss = pair.restarts(CHAIN);
        touchesAtLoss = new HashMap<>();
        for (String vm : CHAIN) {
            touchesAtLoss.put(vm, cluster.touches(vm));
        }
        pair.inbox.clear();
        cluster.crash("node1");
        countersAtLoss = pair.counters();
    }

    JsonNode countersAtLoss() {
        return countersAtLoss;
    }

    Map<String, Long> restartsAtLoss() {
        return restartsAtLoss;
    }

    /** Returns the kinds of changes to a VM since the loss, such as {@code CALLER InitiateFailover}. */
    List<String> touchesSince(String vm) throws Exception {
        return cluster.touches(vm).stream()
                .filter(touch -> !touchesAtLoss.get(vm).contains(touch))
                .map(touch -> touch.replaceFirst(" \\d+$", ""))
                .toList();
    }
}
