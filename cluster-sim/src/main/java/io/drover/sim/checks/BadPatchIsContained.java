package io.drover.sim.checks;

import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.vm.VmSpec;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.BadPatches;
import io.drover.sim.world.SimWindowsCluster;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Over a whole history, a bad patch reaches at most one more host than an update may fail on, besides those that a person
 * has dismissed. Only where no VM can migrate live may a patch that breaks migrations go on.
 */
final class BadPatchIsContained extends Invariant {
    private final BadPatches patches;

    /** The hosts to and from which no VM could migrate live when their last turn as a sound host began. */
    private final Set<NodeId> withoutMigrations = new HashSet<>();

    BadPatchIsContained(SimCluster cluster, Judgements judgements) {
        super("a bad patch is contained", cluster, judgements);
        this.patches = cluster.world().patches();
        cluster.updates().onCommand(this::starts);
    }

    @Override
    void turnBegins(NodeId host) {
        if (canMigrate(host)) {
            withoutMigrations.remove(host);
        } else if (!patches.hosts().contains(host)) {
            withoutMigrations.add(host);
        }
    }

    private boolean canMigrate(NodeId host) {
        SimWindowsCluster windows = cluster.world().windows();
        boolean hasRoles = windows.contains(host)
                && windows.roles().all().stream()
                        .map(windows.roles()::possibleOwners)
                        .anyMatch(owners -> owners.contains(host) && owners.size() > 1);
        return hasRoles
                || cluster.world().ensemble().truth(RecordKind.VMS).stream()
                        .anyMatch(vm -> canMigrate(vm.spec(), host));
    }

    /** A VM that is off could be started. One with local files moves only when its own host is drained. */
    private boolean canMigrate(VmSpec vm, NodeId host) {
        boolean isHere = cluster.machine(host).hypervisor().isExecuting(vm.id());
        boolean isOff = cluster.ledger().account(vm.id()).hosts().isEmpty();
        return (isHere ? vm.leavesLive() : vm.movesLive())
                && vm.mayRunOn(host)
                && cluster.plan().nodes().stream()
                        .filter(other -> !other.isWitness() && !other.id().equals(host) && vm.mayRunOn(other.id()))
                        .anyMatch(other -> isOff
                                || cluster.machine(isHere ? other.id() : host)
                                                .hypervisor()
                                                .memoryFree()
                                        >= vm.memory());
    }

    private void starts(NodeId host, RollingUpdateTask task) {
        if (task != RollingUpdateTask.COMMAND
                || patches.hosts().isEmpty()
                || patches.hosts().contains(host)) {
            return;
        }
        judges();
        int allowed = cluster.updates().terms().orElseThrow().maxFailures();
        List<NodeId> broken = patches.hosts().stream()
                .filter(other -> !cluster.updates().isDismissed(other) && isBroken(other))
                .toList();
        if (broken.size() > allowed) {
            broken(host + " gets the patch that has broken " + broken + ", although only " + allowed
                    + " hosts may fail");
        }
    }

    private boolean isBroken(NodeId host) {
        return switch (patches.installedOn(host)) {
            case NO_START -> true;
            case NO_MIGRATION -> !excuses(Excuse.NO_LIVE_MIGRATION, withoutMigrations.contains(host));
            case NO_CLUSTER_SERVICE -> cluster.world().windows().contains(host);
        };
    }
}
