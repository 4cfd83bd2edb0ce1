package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.MoveObstacles;
import io.drover.model.report.GuestReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.MoveFacts;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import io.drover.model.windows.GroupDisks;
import io.drover.model.windows.WindowsCluster;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * A VM that is to leave its host, with all that {@link MoveRule} needs to know besides the target.
 *
 * @param vm as the target has to take it
 * @param kind a failover counts as a restart
 * @param source empty if only the VM's record is known
 */
public record MoveQuestion(VmSpec vm, MoveKind kind, Mover mover, Optional<Source> source) {

    /** Who would move the VM. */
    public sealed interface Mover {}

    /** The movers of VMs that are no roles. */
    public enum Standalone implements Mover {
        /** Drover looks at the shares of its VMs, and ejects an image that keeps one from starting. */
        DROVER,
        /** A person, with Hyper-V's own tools, and without the VM's files. */
        PERSON,
        /** The same between two nodes of one Windows cluster, which alone share its Cluster Shared Volumes. */
        PERSON_BETWEEN_NODES
    }

    /**
     * A Windows cluster, with what it says about the VM's role.
     *
     * @param owners the computer names of the possible owners; empty if unread
     * @param disks empty if unread
     * @param isKindKnown false if it is unread how a drain moves the role
     * @param trouble why something is unread; may be empty
     * @param volumes finds, for a computer name and a path, the Cluster Shared Volume as that node reports it
     */
    public record Cluster(
            Optional<Predicate<String>> owners,
            Optional<GroupDisks> disks,
            boolean isKindKnown,
            String trouble,
            BiFunction<String, String, Optional<WindowsCluster.Volume>> volumes)
            implements Mover {}

    /**
     * The host that has the VM.
     *
     * @param guest empty if the host does not report it
     * @param facts empty if no host has read the VM's configuration
     */
    public record Source(
            NodeId id, HostAbilities abilities, Optional<GuestReport> guest, Optional<MoveFacts.Vm> facts) {

        public static Source of(NodeId id, HostAbilities abilities, Optional<GuestReport> guest) {
            return new Source(
                    id,
                    abilities,
                    guest,
                    guest.map(its -> abilities.moveFacts().vms().get(its.identifier())));
        }
    }

    /** Asks whether Drover could start or restore a VM as its record describes it, wherever it is now. */
    public static MoveQuestion ofRecord(VmSpec vm) {
        return new MoveQuestion(vm, MoveKind.RESTART, Standalone.DROVER, Optional.empty());
    }

    /** Asks about a VM that Drover does not move, and that only its host's readings describe. */
    public static MoveQuestion ofReadings(VmId name, long memory, MoveKind kind, Mover mover, Source source) {
        VmSpecBuilder vm = VmSpecBuilder.builder(VmSpec.of(name, memory));
        source.guest().ifPresent(guest -> vm.hypervisorId(guest.identifier()));
        source.facts()
                .ifPresent(facts ->
                        vm.cpus(facts.cpus()).networks(facts.networks()).traits(facts.traits()));
        VmSpec arriving = kind == MoveKind.RESTART && memory > 0 ? vm.build().atRest() : vm.build();
        return new MoveQuestion(arriving, kind, mover, Optional.of(source));
    }

    boolean isByDrover() {
        return mover == Standalone.DROVER;
    }

    /** Returns false for QEMU, whose VMs have no configuration but their record, and whose hosts negotiate the rest. */
    boolean isOnHyperv() {
        return !isByDrover() || !vm.definition().isEmpty();
    }

    Optional<MoveFacts.Vm> facts() {
        return source.flatMap(Source::facts);
    }

    MoveFacts factsOfSource() {
        return source.map(host -> host.abilities().moveFacts()).orElse(MoveFacts.UNREAD);
    }

    boolean has(MobilityLimit limit) {
        return vm.traits().mobilityLimits().contains(limit);
    }

    /** Returns whether a host is the one that has described the VM, and so has its local files and devices. */
    boolean isAtHomeOn(Host host) {
        return isByDrover()
                && vm.traits().host().equalsIgnoreCase(host.abilities().computer());
    }

    /** Returns yes if the VM's configuration has been read. A condition that found nothing in it holds only then. */
    MoveAnswer ifDescribed() {
        return vm.traits().isKnown() || !isOnHyperv() ? MoveAnswer.YES : unread("its configuration");
    }

    /** Answers that the VM's host has not read something. */
    MoveAnswer unread(String what) {
        return MoveAnswer.notChecked(
                source.map(host -> MoveObstacles.unread(host.id(), what)).orElseGet(() -> MoveObstacles.unread(what)));
    }
}
