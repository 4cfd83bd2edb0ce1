package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.problem.Obstacles;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Words;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.Optional;

/** Decides which protection level a VM may have, and which requests that level allows. */
final class ProtectionLevels {
    private ProtectionLevels() {}

    /**
     * Returns a VM as it is first recorded. One that its host has described begins without a lease, so that it needs
     * no word from its node. The node then puts it under its lease and says so in the record.
     */
    static VmSpec added(VmSpec vm) {
        return vm.withUnleased(!vm.isProtected() || vm.traits().isKnown()).withLeaseSuspended(false);
    }

    /**
     * Returns a VM whose settings have changed. A lower level takes effect at once; the VM's owner applies a higher
     * one.
     */
    static VmSpec changed(VmSpec vm) {
        return vm.withUnleased(vm.isUnleased() || !vm.isProtected()).withLeaseSuspended(vm.isFreedByPowerOff());
    }

    /** Returns why a VM cannot change to the requested protection level. */
    static Optional<Verdict> refusal(ClusterView view, VmRecord vm, VmSpec next) {
        if (next.protectionLevel() == vm.spec().protectionLevel()) {
            return Optional.empty();
        }
        String what = "VM '" + vm.id() + "' is not changed";
        if (next.effectiveLevel() != next.protectionLevel()) {
            MobilityLimit mobilityLimit = next.traits().pin().orElseThrow();
            return Optional.of(Verdicts.refused(
                    what,
                    "its protection level can only be '" + Words.of(next.effectiveLevel()) + "', because "
                            + mobilityLimit.text(),
                    mobilityLimit == MobilityLimit.ROLE
                            ? (vm.spec().isDiscovered() ? "add it" : "remove it from Drover, and add it again")
                                    + " as a role to adopt"
                            : "change that in Hyper-V first"));
        }
        return new Round(view)
                .operationOn(vm.id())
                .filter(_ -> next.isWatched())
                .map(busy -> Verdicts.refused(
                        what,
                        "operation " + busy.id() + " is working on it",
                        Remedy.of(ActionKind.WATCH_OPERATION, busy.id())));
    }

    /** Refuses to touch a VM that is only watched. */
    static Optional<Verdict> unlessManaged(String what, VmSpec vm) {
        if (!vm.isWatched()) {
            return Optional.empty();
        }
        return Optional.of(
                vm.traits().mobilityLimits().contains(MobilityLimit.ROLE)
                        ? Verdicts.refused(what, MobilityLimit.ROLE.text(), "use Failover Cluster Manager")
                        : Verdicts.refused(
                                what,
                                Obstacles.watched(vm.id()).why(),
                                Remedy.of(Action.setVm(vm.id(), "protection", "migration-only"))));
    }
}
