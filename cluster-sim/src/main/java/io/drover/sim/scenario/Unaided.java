package io.drover.sim.scenario;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.BackOff;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.operation.Purpose;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.update.HostTurn;
import io.drover.model.update.RollingUpdate;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmRecord;
import io.drover.sim.checks.Excuse;
import io.drover.sim.checks.RivalCopies;
import io.drover.sim.checks.Seating;
import io.drover.sim.shell.Ledger;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.GuestFaults;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimHypervisor;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says which VMs a cluster has to run without anybody's help. It goes by what really happened, not by the status. */
final class Unaided {
    /** VMs that an update has saved may wait this long after the order to reboot their host. */
    private static final Duration REBOOT_WAIT = Duration.ofMinutes(30);

    private final SimCluster cluster;
    private final Ensemble records;
    private final RivalCopies rivals;
    private final DeviceObligations devices;

    /** How often each VM had begun to run when it was last added, if it did not run then. */
    private final Map<VmId, Integer> addedAtRest = new HashMap<>();

    /** The last time that each VM lost its host's power while it ran. */
    private final Map<VmId, Loss> losses = new HashMap<>();

    private boolean hasHadOneVoter;

    private record Loss(NodeId host, long incarnation, int executions) {}

    Unaided(SimCluster cluster, RivalCopies rivals) {
        this.rivals = rivals;
        this.cluster = cluster;
        this.devices = new DeviceObligations(cluster);
        this.records = cluster.world().ensemble();
        cluster.ledger()
                .onHostLost((vm, host) -> losses.put(
                        vm,
                        new Loss(
                                host,
                                incarnation(host),
                                cluster.ledger().account(vm).executions())));
        records.writes()
                .observe((writer, epoch, changed) -> changed.stream()
                        .filter(change -> change.before() == null && change.after() instanceof VmRecord)
                        .map(change -> new VmId(change.key().name()))
                        .filter(vm -> cluster.ledger().account(vm).hosts().isEmpty())
                        .forEach(vm ->
                                addedAtRest.put(vm, cluster.ledger().account(vm).executions())));
        records.writes()
                .observe((writer, epoch, changed) -> hasHadOneVoter |= changed.stream()
                        .anyMatch(change -> change.after() instanceof VoterSet voters
                                && voters.members().size() == 1));
    }

    DeviceObligations devices() {
        return devices;
    }

    /** Describes the first VM that should run, does not, and has no excuse. */
    Optional<String> objection() {
        return idle().stream()
                .filter(vm -> excuse(vm).isEmpty())
                .findFirst()
                .map(vm -> vm.id() + " does not run: it is " + vm.phase()
                        + (vm.failed() ? ", given up after " + vm.failures() : ""));
    }

    /** Returns the excuse of each VM that should run and does not. */
    List<Excuse> excuses() {
        return idle().stream().flatMap(vm -> excuse(vm).stream()).toList();
    }

    private List<VmRecord> idle() {
        return records.truth(RecordKind.VMS).stream().filter(this::isIdle).toList();
    }

    private boolean isIdle(VmRecord vm) {
        return vm.desired() == DesiredState.RUNNING
                && cluster.ledger().account(vm.id()).hosts().isEmpty();
    }

    /** Returns why a VM that should run may need a person. */
    Optional<Excuse> excuse(VmRecord vm) {
        return ofCluster(vm)
                .or(() -> ofVm(vm))
                .or(() -> vm.spec().startAfter().stream()
                        .flatMap(needed -> records.truth(RecordKey.of(needed)).stream())
                        .filter(this::isIdle)
                        .flatMap(needed -> excuse(needed).stream())
                        .findFirst());
    }

    private Optional<Excuse> ofCluster(VmRecord vm) {
        ClusterSettings settings =
                records.truth(RecordKey.CONFIG).orElse(cluster.plan().settings());
        boolean isStopped = records.truth(RecordKind.OPERATIONS).stream()
                .anyMatch(stop ->
                        stop.purpose() == Purpose.CLUSTER_STOP && !stop.state().isFinal());
        if (isStopped) {
            return Optional.of(Excuse.STOPPED_BY_A_PERSON);
        } else if (settings.failover().mode() == FailoverPolicy.Mode.DISARMED && !goesOnWhileSuspended(vm)) {
            return Optional.of(Excuse.DISARMED);
        } else if (settings.failover().mode() == FailoverPolicy.Mode.SAFE_MODE
                && cluster.world().eras().hasForked()
                && (vm.isStartedForHyperv() || !hasItsMemory(vm))) {
            return Optional.of(Excuse.DISARMED);
        }
        return Optional.of(Excuse.VOTERS_LOST).filter(_ -> areVotersLost());
    }

    private boolean goesOnWhileSuspended(VmRecord vm) {
        return hasItsMemory(vm) || isOwedByItsHost(vm);
    }

    /** Drover stands in for the start action of a prepared VM. Only the first agent after the boot knows that it is due. */
    private boolean isOwedByItsHost(VmRecord vm) {
        return vm.isStartedForHyperv()
                && !vm.failed()
                && vm.stopRequest().isEmpty()
                && vm.phase()
                        .node()
                        .filter(cluster::isRenewing)
                        .filter(host -> isFirstAfterLoss(vm.id(), host))
                        .isPresent();
    }

    private boolean isFirstAfterLoss(VmId vm, NodeId host) {
        Loss loss = losses.get(vm);
        return loss != null
                && loss.executions == cluster.ledger().account(vm).executions()
                && loss.host.equals(host)
                && incarnation(host) == loss.incarnation + 1;
    }

    private long incarnation(NodeId host) {
        return records.truth(RecordKey.of(host)).map(NodeRecord::incarnation).orElse(0L);
    }

    /** An owner with a lease needs no automatic start for such a guest. */
    private boolean hasItsMemory(VmRecord vm) {
        return vm.phase() instanceof Phase.Placed placed
                && cluster.isRenewing(placed.owner())
                && !vm.failed()
                && vm.stopRequest().isEmpty()
                && cluster.machine(placed.owner())
                        .hypervisor()
                        .state(vm.id())
                        .filter(state -> state == GuestState.PAUSED || state == GuestState.SAVED)
                        .isPresent();
    }

    /** Returns why the VM itself needs a person. */
    Optional<Excuse> ofVm(VmRecord vm) {
        Ledger.Account account = cluster.ledger().account(vm.id());
        // It has gone off on the host that somebody moved it to, before that host could report it.
        boolean isNotFound = vm.has(OutsideAct.Kind.TAKEN_AWAY) && account.wasEverHandled();
        if (account.isHandled() || isNotFound || isAsItWasAdded(vm.id()) || isKeptByAPerson(vm)) {
            return Optional.of(Excuse.HANDLED_BY_A_PERSON);
        } else if (vm.isBlockedByCopy() && rivals.holdBack(vm)) {
            return Optional.of(Excuse.CONFLICTING_COPY);
        } else if (hasHadOneVoter && isReplicaOff(vm)) {
            return Optional.of(Excuse.REPLICA_UNHEARD);
        } else if (awaitsConfirmation(cluster, vm.id())) {
            return Optional.of(Excuse.STRICT_FENCING);
        } else if (vm.failed() && awaitsRetry(vm)) {
            return Optional.of(Excuse.FAILS_BY_ITSELF);
        } else if (vm.spec().isWatched() || vm.spec().priority() == Priority.NO_AUTO_START || waitsForItsHost(vm)) {
            return Optional.of(Excuse.STARTED_ONLY_BY_A_PERSON);
        } else if (isSavedForReboot(vm)) {
            return Optional.of(Excuse.SAVED_FOR_REBOOT);
        }
        Optional<NodeId> home =
                vm.spec().isProtected() ? Optional.empty() : vm.phase().node();
        Seating seating = new Seating(cluster);
        boolean canFailOver = vm.replica().isFailoverPending()
                && !cluster.machine(vm.phase().node().orElseThrow()).isHalted();
        if ((vm.phase() instanceof Phase.Placed && !isHeldByCrashedHost(vm))
                || canFailOver
                || seating.canStart(vm.id(), home)) {
            return Optional.empty();
        }
        List<SimHypervisor> roomy = seating.hostsWithRoom(vm.id())
                .filter(node -> home.map(node::equals).orElse(true))
                .map(node -> cluster.machine(node).hypervisor())
                .toList();
        return Optional.of(
                roomy.stream().anyMatch(host -> host.definitions().hasCopy(vm.id()))
                        ? Excuse.HOST_HAS_A_COPY
                        : Excuse.NO_ROOM);
    }

    private boolean isReplicaOff(VmRecord vm) {
        return cluster.world().replication().sides(vm.id()).stream()
                .filter(side -> side.role() == ReplicationRole.STANDBY
                        && !vm.phase().node().equals(Optional.of(side.node())))
                .anyMatch(side -> !cluster.machine(side.node()).isUp());
    }

    /** Such a host keeps the VM, because it is powered off only for one that could start elsewhere. */
    private boolean isHeldByCrashedHost(VmRecord vm) {
        return cluster.world()
                .storage()
                .fileServer()
                .keptFor(vm.id(), cluster.world().kernel().now())
                .filter(host ->
                        vm.phase().nodes().contains(host) && cluster.fenceable().contains(host))
                .map(cluster::machine)
                .filter(host -> host.isHalted() && host.isPowered())
                .isPresent();
    }

    /**
     * Returns whether strict fencing leaves the handles on a VM's files to a person, or to the server's timeout. It also
     * applies to a host that no probe is known to reach, whose silence proves nothing.
     */
    static boolean awaitsConfirmation(SimCluster cluster, VmId vm) {
        return cluster.world()
                .storage()
                .fileServer()
                .keptFor(vm, cluster.world().kernel().now())
                .filter(host ->
                        cluster.isFencingStrict() || !cluster.probeAnswers().areKnown(host, cluster.world()))
                .filter(host -> !cluster.fenceable().contains(host))
                .isPresent();
    }

    /** A guest that is saved or paused when its VM is added stays so, because nobody knows who did that. */
    private boolean isAsItWasAdded(VmId vm) {
        return addedAtRest.getOrDefault(vm, -1) == cluster.ledger().account(vm).executions()
                && cluster.world().machines().stream()
                        .flatMap(host -> host.hypervisor().state(vm).stream())
                        .anyMatch(state -> state == GuestState.SAVED || state == GuestState.PAUSED);
    }

    /** A person's drain has kept it on its host, or a second agent has taken the name of that host. */
    private boolean isKeptByAPerson(VmRecord vm) {
        return vm.phase().nodes().stream().anyMatch(cluster.namesakes().ended()::contains)
                || (vm.phase() instanceof Phase.Stopped
                        && !vm.spec().leavesLive()
                        && vm.phase()
                                .node()
                                .filter(cluster.manualPauses()::shutsDownOn)
                                .isPresent())
                || (vm.isParked()
                        && vm.phase()
                                .node()
                                .filter(host -> cluster.manualPauses().contains(host) || isHeldByTerminal(host))
                                .isPresent());
    }

    /** A host that has failed during its reboot looks like one that is still installing updates. */
    private boolean isSavedForReboot(VmRecord vm) {
        return vm.isParked() && vm.phase().nodes().stream().anyMatch(this::isAwaitedAfterReboot);
    }

    private boolean isAwaitedAfterReboot(NodeId host) {
        Machine machine = cluster.machine(host);
        return !machine.isPowered()
                && records.truth(RecordKey.CONFIG)
                        .flatMap(settings -> settings.rollingUpdateLead().turn())
                        .filter(turn -> turn.node().equals(host))
                        .flatMap(HostTurn::reboot)
                        .filter(order ->
                                machine.clock().instant().isBefore(order.at().plus(REBOOT_WAIT)))
                        .isPresent();
    }

    /** The cluster cannot know whether the command of a terminal that has gone silent will still reboot the host. */
    private boolean isHeldByTerminal(NodeId host) {
        return records.truth(RecordKey.CONFIG)
                .flatMap(ClusterSettings::rollingUpdateRun)
                .filter(run -> !run.runner().isEmpty()
                        && !run.runner().equals(RollingUpdate.CLUSTER)
                        && run.pending().indexOf(host) == 0)
                .isPresent();
    }

    /** Whether the VM has really used up its restarts and relocations, and the promised pause is not over. */
    private boolean awaitsRetry(VmRecord vm) {
        GuestFaults faults = cluster.world().faults();
        long tries = Math.min(
                VmRecord.FAILURES_KEPT,
                (vm.spec().maxRestarts() + 1L) * (vm.spec().maxRelocates() + 1L));
        int rounds = (int) (faults.failures(vm.id()) / tries);
        Duration window = records.truth(RecordKey.CONFIG)
                .orElse(cluster.plan().settings())
                .failover()
                .restartWindow();
        boolean hasDefaults =
                vm.spec().maxRestarts() == 3 && vm.spec().maxRelocates() == 3 && window.equals(Duration.ofHours(1));
        Duration pause = hasDefaults ? new BackOff(Duration.ofMinutes(5), window).after(rounds) : window;
        return rounds > 0
                && cluster.world().kernel().now() - faults.lastFailureAt(vm.id())
                        < pause.plusMinutes(1).toNanos();
    }

    /** The end of a lease proves nothing about a guest that it does not cover. */
    private boolean waitsForItsHost(VmRecord vm) {
        return vm.spec().isUnleased()
                && vm.phase().nodes().stream()
                        .anyMatch(node -> cluster.machine(node).isHalted()
                                && (cluster.machine(node).isPowered() || !devices.mustFailOver(vm.id(), node)));
    }

    /** Returns whether too few voters still have their state for any lease ever to be renewed. */
    boolean areVotersLost() {
        VoterSet voters = records.truth(RecordKey.VOTERS).orElse(VoterSet.NONE);
        return voters.version() > 0 && withTheirState(voters.members()).size() < voters.majority();
    }

    /** Leaves out the voters that have lost their disks, or whose names have passed to second agents, which never vote. */
    List<NodeId> withTheirState(Collection<NodeId> voters) {
        return voters.stream()
                .filter(voter -> !cluster.namesakes().holdsName(voter)
                        && !cluster.machine(voter).disk().hasForgottenVoters())
                .toList();
    }
}
