package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.engine.update.RollingUpdateTask;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TestStart;
import io.drover.model.vm.DesiredState;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.BadPatches;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Truth;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A rolling update installs a bad patch on at most one more host than it may fail on. A host counts unless its report says
 * "not checked" about what the patch breaks, and it really had no test VM, or no VM that had to return.
 */
final class BadPatchIsContained extends Invariant {
    private final BadPatches patches;

    /** The hosts that this update has patched, and whose turns have ended. */
    private final Set<NodeId> patched = new TreeSet<>();

    /** The hosts whose patch has broken something in their turn, or would have if Drover had done its part. */
    private final Set<NodeId> exposed = new HashSet<>();

    /** The VMs that the current turn has saved or shut down on its host. */
    private final Set<VmId> stopped = new HashSet<>();

    /** The VMs that the current turn has migrated away, and to which nothing has happened since. */
    private final Set<VmId> migrated = new HashSet<>();

    private Optional<NodeId> turn = Optional.empty();
    private boolean isFailbackDue;

    BadPatchIsContained(SimCluster cluster, Judgements judgements) {
        super("a bad patch is contained", cluster, judgements);
        this.patches = cluster.world().patches();
        patches.onFailure(host -> turn.filter(host::equals).ifPresent(exposed::add));
        cluster.updates().onCommand(this::starts);
    }

    @Override
    void updateBegins() {
        patched.clear();
        exposed.clear();
        turn = Optional.empty();
    }

    @Override
    void turnBegins(NodeId host) {
        turn = Optional.of(host);
        stopped.clear();
        migrated.clear();
        isFailbackDue = true;
    }

    @Override
    void changes(Truth.Change change) {
        GuestEvent why = change.why();
        if (!turn.equals(Optional.of(change.host()))) {
            if (change.before().isExecuting()) {
                migrated.remove(change.vm());
            } else if (change.after().isExecuting()) {
                stopped.remove(change.vm());
            }
        } else if (change.before().isInMemory()
                && (why == GuestEvent.DEPARTED || why == GuestEvent.MOVED_AWAY_BY_WINDOWS)) {
            migrated.add(change.vm());
        } else if (change.before().isExecuting() && !change.after().isInMemory() && why.isBy(GuestEvent.Source.AGENT)) {
            stopped.add(change.vm());
        } else if (change.after().isExecuting()) {
            stopped.remove(change.vm());
            migrated.remove(change.vm());
        }
    }

    /** No VM goes back to a host that is failing or that a person has taken over, or while failover is suspended. */
    @Override
    void poll(long now) {
        turn.filter(host -> isFailbackDue && patches.hosts().contains(host))
                .ifPresent(host -> isFailbackDue = !cluster.machine(host).isFailing()
                        && !cluster.manualPauses().contains(host)
                        && cluster.world()
                                .ensemble()
                                .truth(RecordKey.CONFIG)
                                .filter(settings -> settings.failover().enabled())
                                .isPresent());
    }

    @Override
    void turnEnds(NodeId host, Optional<RollingUpdate.Setback> setback) {
        if (turn.equals(Optional.of(host)) && patches.hosts().contains(host)) {
            patched.add(host);
            boolean hasFailed = setback.filter(found -> found.kind() != RollingUpdate.Setback.Kind.LEFT_ALONE)
                    .isPresent();
            if (hasFailed || isDefectDue(host) || isReportedAsWorking(host)) {
                exposed.add(host);
            }
        }
        turn = Optional.empty();
    }

    private boolean isReportedAsWorking(NodeId host) {
        return cluster.world()
                .ensemble()
                .truth(RecordKey.CONFIG)
                .flatMap(settings -> settings.updateHistory().of(host).turn())
                .filter(report -> (patches.has(host, BadPatches.Effect.NO_MIGRATION) && report.hasTakenAMigration())
                        || (patches.has(host, BadPatches.Effect.NO_START)
                                && report.after().equals(Optional.of(TestStart.STARTED))))
                .isPresent();
    }

    private boolean isDefectDue(NodeId host) {
        return (patches.has(host, BadPatches.Effect.NO_CLUSTER_SERVICE)
                        && cluster.world().windows().contains(host))
                || (patches.has(host, BadPatches.Effect.NO_START)
                        && (cluster.updates().checks().hasTestVm(host)
                                || stopped.stream().anyMatch(this::isWanted)))
                || (patches.has(host, BadPatches.Effect.NO_MIGRATION)
                        && isFailbackDue
                        && migrated.stream().anyMatch(cluster::isWorking));
    }

    private boolean isWanted(VmId vm) {
        return cluster.world()
                .ensemble()
                .truth(RecordKey.of(vm))
                .filter(record -> record.desired() == DesiredState.RUNNING)
                .isPresent();
    }

    private void starts(NodeId host, RollingUpdateTask task) {
        // The patch may have been removed from all hosts meanwhile.
        patched.retainAll(patches.hosts());
        if (task != RollingUpdateTask.COMMAND
                || patched.isEmpty()
                || patches.hosts().contains(host)) {
            return;
        }
        judges();
        int allowed = cluster.updates().terms().orElseThrow().maxFailures();
        List<NodeId> broken = patched.stream().filter(exposed::contains).toList();
        if (broken.size() > allowed) {
            broken(host + " gets the patch that has broken " + broken + ", although only " + allowed
                    + " hosts may fail");
        }
    }
}
