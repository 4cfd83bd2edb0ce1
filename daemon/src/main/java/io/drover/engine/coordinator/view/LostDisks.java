package io.drover.engine.coordinator.view;

import io.drover.model.problem.Doubt;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.GuestReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.vm.Shares;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmSpec;
import java.util.List;
import java.util.Optional;

/**
 * The disks of a VM that its owner has lost, and the evidence on which it may be turned off there. That comes from looks at
 * the VM's own disks. Pure.
 *
 * @param paths at least one
 */
public record LostDisks(VmSpec vm, NodeView owner, List<String> paths) {
    /** Returns empty unless the owner has lost a disk of the VM. */
    public static Optional<LostDisks> of(VmSpec vm, NodeView owner) {
        return Optional.of(owner.abilities().lostDisks(vm))
                .filter(lost -> !lost.isEmpty())
                .map(lost -> new LostDisks(vm, owner, lost));
    }

    /** Returns whether the guest does no work. One that has its disks open may work on, although the host finds none. */
    public boolean standsStill() {
        return owner.guest(vm.id()).filter(this::isIdle).isPresent();
    }

    private boolean isIdle(GuestReport guest) {
        return !guest.isInMemory() || owner.abilities().vitalsOf(vm, guest) == Vitals.STALLED;
    }

    /** Returns whether a host reaches all disks of the VM, although it may not be able to open them yet. */
    public boolean isReachedBy(NodeView host) {
        return Shares.disksOf(vm).stream()
                .allMatch(disk -> host.abilities().access(disk).isReached());
    }

    /** Returns why a host is not sure to start the VM, beyond what placement knows. */
    public Optional<Obstacle> obstacleAt(NodeView host, ClusterView view) {
        if (!isReachedBy(host) || stallsThereToo(host, view)) {
            return Optional.of(Obstacles.notKnown(host.id(), new Doubt(Doubt.Kind.SHARE, paths.get(0))));
        }
        return heldFile(host.abilities())
                .map(file -> Obstacles.filesHeld(file, owner.id()))
                .or(() -> HostSuitability.forFailover(vm, owner, host).obstacle());
    }

    /** A guest that stalls on the same share says more than a look that succeeds. */
    private boolean stallsThereToo(NodeView host, ClusterView view) {
        List<String> shares = host.abilities().sharesOf(vm);
        return host.heard().stream()
                .flatMap(heard -> heard.ailing().stream())
                .filter(guest -> guest.vitals() == Vitals.STALLED)
                .flatMap(guest -> view.vms().placedOn(host.id()).stream()
                        .filter(own -> own.id().equals(guest.vm())))
                .anyMatch(own -> host.abilities().sharesOf(own.spec()).stream().anyMatch(shares::contains));
    }

    /**
     * A host cannot close a file that it does not reach, nor hand over a registration whose files it has lost. So
     * another can import the VM only once the file server has dropped the owner's handles, which shows in a lost disk
     * that can be opened. That says nothing of a definition on another share.
     */
    private Optional<String> heldFile(HostAbilities host) {
        Optional<String> share = Shares.of(vm.definition());
        boolean isDefinitionHeld =
                share.isPresent() && paths.stream().map(Shares::of).noneMatch(share::equals);
        return isDefinitionHeld
                ? Optional.of(vm.definition())
                : paths.stream()
                        .filter(disk -> host.access(disk) != DiskAccess.READ)
                        .findFirst();
    }
}
