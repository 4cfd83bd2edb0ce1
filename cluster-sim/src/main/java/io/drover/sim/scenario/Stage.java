package io.drover.sim.scenario;

import io.drover.api.AdoptionCodec;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.engine.coordinator.requests.AskedVm;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.VmSpec;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.RequestContext;
import io.drover.sim.kernel.Journal;
import io.drover.sim.shell.HostTroubles;
import io.drover.sim.shell.QuorumRescue;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Baseboard;
import io.drover.sim.world.FaultRates;
import io.drover.sim.world.GuestList;
import io.drover.sim.world.Machine;
import io.drover.sim.world.Outsider;
import io.drover.sim.world.SimDefinitions;
import io.drover.sim.world.SimDisk;
import io.drover.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Applies acts to a cluster. An act that makes no sense in a host's or process's current state is ignored. */
public final class Stage {
    /** Covers the longest manual move, and the polls and reports after it. In nanoseconds. */
    private static final long NOTICED = 15_000_000_000L;

    private final SimCluster cluster;
    private final World world;
    private final List<Answered> answers = new ArrayList<>();
    private final Ambushes ambushes;
    private final HostTroubles hosts;
    private final FileActs files;
    private Optional<RollingUpdateNight> night = Optional.empty();
    private int asked;

    /**
     * The outcome of a command.
     *
     * @param refusal why it was rejected; empty if it was accepted
     */
    public record Answered(long atNanos, String command, String refusal) {}

    public Stage(SimCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.ambushes = new Ambushes(cluster, this::perform);
        this.hosts = new HostTroubles(cluster);
        this.files = new FileActs(world, this::perform);
    }

    /** Returns the command outcomes in the order they arrived. */
    public List<Answered> answers() {
        return List.copyOf(answers);
    }

    /** Performs an act now. */
    public void perform(Act act) {
        world.journal().note("* " + act);
        cluster.disturb();
        if (!isPartOfGoodUpdate(act)) {
            cluster.updates().noteFault();
        }
        switch (act) {
            case Act.Command command -> command(command instanceof Act.Add add ? importing(add) : command);
            case Act.RollingUpdate run -> {
                cluster.updates().permit(run.immovable());
                night = night.filter(last -> !last.isOver())
                        .or(() -> Optional.of(new RollingUpdateNight(cluster, run)));
            }
            case Act.StartMaintenance start -> {
                cluster.updates().permit(start.immovable());
                new RollingUpdateDesk(cluster).start(start);
            }
            case Act.UpdateTimes times -> cluster.updates().setTimes(times.update(), times.reboot());
            case Act.BadPatch patch -> world.patches().publish(patch.effect());
            case Act.UpdateCheck check -> cluster.updates().checks().setFinding(check.node(), check.finds());
            case Act.BreakTestVm broken -> cluster.updates().checks().breakTestVm(broken.node());
            case Act.InWindows inWindows -> inWindows.happenIn(world.windows());
            case Act.CancelMaintenance _ -> new RollingUpdateDesk(cluster).cancel();
            case Act.Outside outside -> performOutside(outside);
            case Act.Power power -> power(power);
            case Act.BlueScreen crash -> machine(crash.node()).blueScreen();
            case Act.ThawGuard thaw -> machine(thaw.node()).thawGuard();
            case Act.Shutdown shutdown -> cluster.shutDown(shutdown.node(), false);
            case Act.Reboot reboot -> cluster.shutDown(reboot.node(), true);
            case Act.ProcessFault process -> process(process);
            case Act.FileServer server -> {
                world.storage().fileServer().keepHandles(server.keeps().toNanos());
                world.storage().fileServer().allowClosing(server.closes());
                world.storage().fileServer().letGuestsReopen(server.reopens());
            }
            case Act.FileFault fault -> files.plan(fault);
            case Act.Administer task -> administer(task);
            case Act.RepairAll _ -> {
                heal(Set.of());
                world.outsider().tidyUp();
            }
            case Act.Network network -> world.network().attach(number(network.node()), network.isUp());
            case Act.SecondNetwork second -> world.secondNetwork().attach(number(second.node()), second.isUp());
            case Act.Certificate certificate ->
                world.network().refuseCertificate(number(certificate.node()), !certificate.isValid());
            case Act.Renewals renewals -> cluster.network().loseRenewals(renewals.node(), !renewals.isUp());
            case Act.Partition partition -> world.network().partition(groups(partition.groups()));
            case Act.Link link -> world.network().cut(number(link.from()), number(link.to()), !link.isUp());
            case Act.OneWay cut -> oneWay(cut);
            case Act.StoreLink link -> world.network().cutFromStore(number(link.node()), !link.isUp());
            case Act.Impostor impostor -> machine(impostor.node()).impostor(impostor.answers());
            case Act.Firewall firewall -> machine(firewall.node()).firewall(firewall.blocks());
            case Act.Heal _ -> world.network().heal();
            case Act.Coordination coordination -> world.ensemble().run(coordination.isUp());
            case Act.Server server -> {
                if (server.number() < world.ensemble().size()) {
                    world.ensemble().run(server.number(), server.isUp());
                }
            }
            case Act.LeaderChange _ -> world.ensemble().changeLeader();
            case Act.ExpireSession expire ->
                cluster.agent(expire.node())
                        .ifPresent(agent ->
                                world.ensemble().sessions().expire(agent.store().session()));
            case Act.Storage storage -> machine(storage.node()).storage(storage.isUp());
            case Act.Share share ->
                machine(share.node()).hypervisor().shares().set(share.name(), share.vm(), share.state());
            case Act.WipeDisk wipe -> cluster.wipeDisk(wipe.node());
            case Act.Reinstall reinstall -> cluster.reinstall(reinstall.node());
            case Act.Namesake namesake -> cluster.namesakes().start(namesake.node(), namesake.on());
            case Act.Rewritten rewritten -> rewrite(rewritten);
            case Act.SlowDisk slow ->
                machine(slow.node()).disk().slow(slow.length().toNanos());
            case Act.DataFolder folder -> machine(folder.node()).disk().become(folder.state());
            case Act.Device device -> machine(device.node()).baseboard().mood(device.mood());
            case Act.ClockDrift drift -> machine(drift.node()).clock().drift(drift.ppm());
            case Act.FreezeBefore freeze ->
                machine(freeze.node())
                        .freezeBefore(freeze.step(), freeze.length().toNanos());
            case Act.Ambush ambush -> ambushes.lay(ambush);
            case Act.HangNextCall hang ->
                machine(hang.node())
                        .hypervisor()
                        .calls()
                        .hangNextCall(hang.length().toNanos());
            case Act.QueueCalls queue ->
                cluster.machine(queue.node())
                        .hypervisor()
                        .calls()
                        .serves(queue.callsAtOnce(), queue.each().toNanos());
            case Act.HangWatchdogBeforeTurnOff hang ->
                cluster.machine(hang.node())
                        .hangWatchdogBeforeTurnOff(hang.length().toNanos());
            case Act.SlowToStop slow -> hosts.slowToStop(slow.node(), slow.pausing(), slow.turningOff());
            case Act.ListGuests list ->
                machine(list.node()).hypervisor().listings().lists(list.extent());
            case Act.SlowPolls slow ->
                machine(slow.node())
                        .hypervisor()
                        .listings()
                        .delayPolls(slow.length().toNanos());
            case Act.LoseGuard loss -> hosts.loseGuard(loss.node(), loss.hangs());
            case Act.Sleep sleep -> {
                if (sleep.isAsleep()) {
                    hosts.suspend(sleep.node());
                } else {
                    hosts.wake(sleep.node());
                }
            }
            case Act.Bystander bystander -> world.outsider().bystanders().add(bystander.node());
            case Act.OtherMoves moves ->
                machine(moves.node())
                        .hypervisor()
                        .transfers()
                        .takeSlots(moves.length().toNanos());
            case Act.SlowShutdown slow ->
                world.faults().slowShutdown(slow.vm(), slow.length().toNanos());
            case Act.SlowMigration slow ->
                world.faults().slowMigration(slow.vm(), slow.length().toNanos());
            case Act.GuestCrash crash ->
                world.machines().forEach(machine -> machine.hypervisor().crash(crash.vm()));
            case Act.GuestHang hang ->
                world.machines().forEach(machine -> machine.hypervisor().hang(hang.vm()));
            case Act.NoHeartbeat guest ->
                world.machines().forEach(machine -> machine.hypervisor().removeHeartbeat(guest.vm()));
            case Act.Probe probe -> machine(probe.node()).health(probe.level());
            case Act.GuestShutdown shutdown ->
                world.machines().forEach(machine -> machine.hypervisor().shutDownInside(shutdown.vm()));
        }
    }

    /** An ambush counts only once it strikes. */
    private static boolean isPartOfGoodUpdate(Act act) {
        return (act instanceof Act.StartMaintenance start && start.failsOn().isEmpty())
                || (act instanceof Act.RollingUpdate run
                        && run.failsOn().isEmpty()
                        && run.killedAfter().isEmpty())
                || act instanceof Act.UpdateTimes
                || act instanceof WindowsActs.StorageRepair
                || act instanceof Act.FileServer
                || act instanceof Act.Ambush;
    }

    /** An operator gives the identifier of a VM that has a namesake, or that no living host has: the API asks for it. */
    private Act.Add importing(Act.Add add) {
        VmId vm = add.spec().id();
        boolean isImported = world.hasRegistrations()
                && world.machines().stream()
                        .filter(Machine::isUp)
                        .allMatch(host -> host.hypervisor().state(vm).isEmpty());
        VmSpec spec = isImported || world.outsider().bystanders().hasNamesake(vm)
                ? add.spec().withHypervisorId(SimDefinitions.identifierOf(vm))
                : add.spec();
        return new Act.Add(spec, add.node(), add.isRunning(), add.isConfirmedOff());
    }

    private void administer(Act.Administer task) {
        if (!files.administer(task)) {
            world.journal().note("  " + task + " is not possible now");
            answers.add(new Answered(
                    world.kernel().now(), task.toString(), "the state of the VM or its files does not allow it"));
        }
    }

    private void performOutside(Act.Outside act) {
        Outsider outsider = world.outsider();
        // A pending event keeps the time from being skipped in which agents poll and report the change.
        world.kernel()
                .after(
                        NOTICED
                                + (act instanceof Act.Backup backup
                                        ? backup.length().toNanos()
                                        : 0),
                        () -> {});
        switch (act) {
            // A witness has no hypervisor.
            case Act.MoveByHand move when cluster.isWitness(move.to()) -> {}
            case Act.Copy copy when cluster.isWitness(copy.node()) -> {}
            case Act.Press press -> outsider.press(act.vm(), press.button());
            case Act.MoveByHand move -> outsider.move(act.vm(), move.to());
            case Act.Resize resize -> outsider.resize(act.vm(), resize.memory());
            case Act.Backup backup -> outsider.backUp(act.vm(), backup.length().toNanos(), backup.saves());
            case Act.Copy copy -> outsider.copy(act.vm(), copy.node(), copy.isReplica());
            case Act.RunCopy run -> outsider.runCopy(act.vm(), run.node(), run.isOn());
            case Act.RemoveCopy copy -> outsider.removeCopy(act.vm(), copy.node());
            case Act.PassThrough disk -> outsider.passThrough(act.vm(), disk.isAttached());
            case Act.AssignDevice _ -> outsider.attach(act.vm(), MobilityLimit.ASSIGNED_DEVICE);
            case Act.ReverseReplication _ -> world.replication().reverse(act.vm());
            case Act.RunOldCopy _ -> world.replication().runOldCopy(act.vm());
            case Act.DisturbReplication disturbance ->
                world.replication().fault(act.vm(), disturbance.fault(), disturbance.isPresent());
            case Act.Rename _ -> outsider.rename(act.vm());
            case Act.NameAlike _ -> outsider.bystanders().addNamesake(act.vm());
        }
    }

    private void oneWay(Act.OneWay cut) {
        int host = number(cut.node());
        for (int other = 0; other < world.machines().size(); other++) {
            if (other != host) {
                world.network().cut(cut.isOutgoing() ? host : other, cut.isOutgoing() ? other : host, !cut.isUp());
            }
        }
    }

    private void rewrite(Act.Rewritten act) {
        List<RecordKey<?>> keys = new ArrayList<>();
        act.vm()
                .ifPresentOrElse(
                        vm -> keys.add(RecordKey.of(vm)),
                        () -> world.ensemble().truth(RecordKind.OPERATIONS).stream()
                                .map(operation -> RecordKey.of(operation.id()))
                                .forEach(keys::add));
        keys.forEach(key -> world.ensemble().writes().rewrite(key, act.isReadable()));
    }

    private Machine machine(NodeId node) {
        return cluster.machine(node);
    }

    private int number(NodeId node) {
        return machine(node).number();
    }

    private int[] groups(List<Set<NodeId>> groups) {
        int[] groupOf = new int[world.machines().size()];
        java.util.Arrays.fill(groupOf, -1);
        for (int group = 0; group < groups.size(); group++) {
            for (NodeId node : groups.get(group)) {
                groupOf[number(node)] = group;
            }
        }
        return groupOf;
    }

    private void power(Act.Power power) {
        Machine machine = machine(power.node());
        if (power.isOn()) {
            world.network().attach(machine.number(), true);
            machine.boot();
        } else {
            machine.powerOff("somebody pulls the plug");
        }
    }

    private void process(Act.ProcessFault process) {
        NodeId node = process.node();
        boolean runs = cluster.agent(node).isPresent();
        switch (process.act()) {
            case KILL -> {
                if (runs && machine(node).isAwake()) {
                    cluster.kill(node);
                }
            }
            case FREEZE -> cluster.freeze(node);
            case THAW -> cluster.thaw(node);
            case RESTART -> cluster.restart(node);
            case STOP -> cluster.stop(node);
        }
    }

    private void command(Act.Command command) {
        if (command instanceof Act.DismissMissedUpdate dismissal) {
            cluster.updates().dismiss(dismissal.node());
        }
        long at = world.kernel().now();
        cluster.disturb();
        Optional<NodeId> drained = command instanceof Act.Drain drain ? Optional.of(drain.node()) : Optional.empty();
        if (command instanceof Act.Drain drain) {
            cluster.manualPauses().requested(drain.node(), drain.immovable());
        }
        if (command instanceof Act.ForceQuorum force) {
            force.node().ifPresent(node -> QuorumRescue.forceOn(cluster, node));
        }
        if (command instanceof Act.Cancel cancel) {
            cluster.manualCancels().cancels(cancel.vm(), at);
        }
        Consumer<String> answered = refusal -> {
            drained.ifPresent(cluster.manualPauses()::answered);
            answers.add(new Answered(at, command.toString(), refusal));
            world.journal()
                    .note("  " + command + (refusal.isEmpty() ? " is accepted" : " is refused: " + refusal)
                            + " (asked at " + Journal.seconds(at) + ")");
            cluster.disturb();
        };
        RequestContext context = RequestContext.newBuilder()
                .setActor("operator")
                .setReason("as the scenario says")
                .setRequestId("scenario-" + ++asked)
                .build();
        try {
            OperatorCall<?> call = OperatorCall.of(command, context);
            if (call.request() instanceof AddVmRequest add) {
                AskedVm vm = AdoptionCodec.fromProto(add);
                cluster.console().submit(coordinator -> SimDiscovery.completed(cluster, coordinator, vm), answered);
            } else if (command instanceof Act.ConfirmDead dead
                    && !world.replication().on(dead.node()).isEmpty()) {
                cluster.console().submit(coordinator -> ifHalted(dead.node(), call.decoded()), answered);
            } else {
                cluster.console().submit(call.decoded(), answered);
            }
        } catch (RequestException e) {
            answered.accept(e.problem().what() + ": " + e.problem().why());
        }
    }

    /** Only the operator's word protects a replicated VM, so the operator looks at the host before each attempt. */
    private Request ifHalted(NodeId host, Request confirmation) {
        if (!machine(host).isHalted()) {
            throw new RequestException(
                    RequestError.of(ErrorKind.USAGE, "the operator confirms nothing", host + " is on"));
        }
        return confirmation;
    }

    /** Ends every fault, and switches every host on but these. What people have done stays. */
    void heal(Set<NodeId> stayOff) {
        cluster.disturb();
        cluster.updates().noteFault();
        ambushes.end();
        files.heal();
        night.ifPresent(RollingUpdateNight::kill);
        cluster.updates().withdraw();
        cluster.namesakes().endAll();
        world.faultRates(FaultRates.FAIR);
        world.faults().clear();
        world.patches().remove();
        world.windows().mend();
        world.replication().mend();
        world.network().heal();
        world.ensemble().run(true);
        world.ensemble().writes().makeReadable();
        for (Machine machine : world.machines()) {
            world.network().attach(machine.number(), true);
            world.secondNetwork().attach(machine.number(), true);
            world.network().refuseCertificate(machine.number(), false);
            cluster.network().loseRenewals(machine.id(), false);
            hosts.wake(machine.id());
            machine.storage(true);
            machine.hypervisor().shares().mend();
            machine.baseboard().mood(Baseboard.Mood.WELL);
            if (!stayOff.contains(machine.id())) {
                machine.boot();
            }
            machine.freezeBeforeNothing();
            machine.hypervisor().calls().hangNextCall(0);
            machine.stopsGuestsAsUsual();
            machine.hypervisor().listings().lists(GuestList.Extent.ALL);
            machine.hypervisor().listings().delayPolls(0);
            machine.disk().slow(0);
            machine.disk().become(SimDisk.State.WELL);
            machine.agent().thaw();
            if (machine.isUp() && !cluster.isServing(machine.id())) {
                cluster.restart(machine.id());
            }
        }
    }
}
