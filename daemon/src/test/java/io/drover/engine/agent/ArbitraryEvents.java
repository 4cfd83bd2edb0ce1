package io.drover.engine.agent;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.ClosingOrder;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.HostedVm;
import io.drover.model.report.Survey;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.ReadySign;
import io.drover.model.vm.Assignments;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Feeds a core events that no world has to explain: records and guests change at will, and answers come late, twice
 * or never. Unlike the simulator, this can check no promise, but it reaches orders that a model would leave out.
 */
final class ArbitraryEvents {
    private static final NodeId SELF = new NodeId("hv1");
    private static final NodeId OTHER = new NodeId("hv2");
    private static final OperationId OPERATION = new OperationId("1-1");
    private static final List<VmId> VMS = List.of(new VmId("vm1"), new VmId("vm2"));

    final NodeCore core;
    private final SplittableRandom random;
    private final boolean hasRegistrations;
    private final Map<VmId, VmRecord> records = new TreeMap<>();
    private final Map<VmId, GuestStatus> guests = new TreeMap<>();
    private final Map<VmId, GuestStatus> lookalikes = new TreeMap<>();
    private final List<NodeDecision> asked = new ArrayList<>();
    private final List<NodeEvent> late = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    ArbitraryEvents(long seed) {
        random = new SplittableRandom(seed);
        hasRegistrations = oneIn(2);
        core = new NodeCore(SELF, 2, oneIn(2), hasRegistrations, Optional.empty());
        for (VmId vm : VMS) {
            changeRecord(vm);
            changeGuest(vm);
        }
        InheritedLease lease = new InheritedLease(now.plusSeconds(5), now.plusSeconds(7), now.plusSeconds(20));
        asked.addAll(core.on(
                new NodeEvent.Started(
                        oneIn(4),
                        oneIn(2) ? Optional.of(lease) : Optional.empty(),
                        oneIn(2),
                        oneIn(2) ? ProtectedGuests.named(VMS.toArray(VmId[]::new)) : ProtectedGuests.NONE,
                        Map.of()),
                now));
    }

    /** Gives the core one event, and returns its decisions. */
    List<NodeDecision> step() {
        NodeEvent event = next();
        List<NodeDecision> decisions = core.on(event, now);
        asked.addAll(decisions);
        return decisions;
    }

    private NodeEvent next() {
        if (!late.isEmpty() && oneIn(20)) {
            return late.remove(random.nextInt(late.size()));
        }
        if (!asked.isEmpty() && !oneIn(4)) {
            NodeEvent answer = answer(asked.remove(random.nextInt(asked.size())));
            if (oneIn(20)) {
                late.add(answer);
                return oneIn(2) ? answer : new NodeEvent.Tick();
            }
            return answer;
        }
        if (oneIn(2)) {
            now = now.plusMillis(random.nextInt(oneIn(40) ? 400_000 : 3_000));
            return new NodeEvent.Tick();
        }
        return surprise(VMS.get(random.nextInt(VMS.size())));
    }

    private NodeEvent surprise(VmId vm) {
        return switch (random.nextInt(20)) {
            case 0, 1 -> new NodeEvent.LeaseChanged(oneIn(2) ? LeaseState.HELD : any(LeaseState.values()));
            case 2 -> new NodeEvent.HoldMarkChanged(oneIn(3));
            case 3 -> any(new NodeEvent.ReturnedLate(oneIn(3)), new NodeEvent.HostLeaves(oneIn(4)));
            case 4 ->
                any(
                        new NodeEvent.MigrationBegan(VmSpec.of(vm, 1).withUnleased(oneIn(4))),
                        new NodeEvent.MigrationHolds(vm));
            case 5, 6 -> new NodeEvent.MigrationEnded(vm);
            case 7 -> any(new NodeEvent.SourceGone(vm, OPERATION, any(1, 2)), new NodeEvent.Ready(vm));
            case 8, 9, 10 ->
                any(
                        new NodeEvent.Cleared(VMS),
                        new NodeEvent.ToBeReset(VMS),
                        new NodeEvent.ToBeResumed(VMS),
                        new NodeEvent.ClosingAllowed(VMS.stream()
                                .map(each -> ClosingOrder.ofUnreachable(each, "HV2"))
                                .toList()));
            case 11 ->
                any(new NodeEvent.ToBeClustered(new TreeSet<>(VMS)), new NodeEvent.Hinted(WatchedRecord.SETTINGS));
            case 12, 13, 14, 15 -> {
                changeRecord(vm);
                yield any(new NodeEvent.RecordHinted(vm), new NodeEvent.Hinted(WatchedRecord.ASSIGNMENTS));
            }
            default -> {
                changeGuest(vm);
                yield new NodeEvent.Tick();
            }
        };
    }

    private void changeRecord(VmId vm) {
        VmSpec spec = VmSpec.of(vm, 1L << 30)
                .withStartAfter(oneIn(2) ? List.of(new VmId("first")) : List.of())
                .withReadyAfter(Duration.ofSeconds(any(0, 5)))
                .withReadyWhen(any(ReadySign.NONE, ReadySign.HEARTBEAT, new ReadySign("guest:80")));
        VmRecord old = records.getOrDefault(vm, VmRecord.added(spec, DesiredState.RUNNING));
        NodeId node = any(SELF, SELF, OTHER);
        VmRecord placed = old.assignedTo(node).claimedBy(node, any(1, 2, 2));
        VmRecord next = switch (random.nextInt(12)) {
            case 0, 1 -> old.withDesired(DesiredState.RUNNING).assignedTo(node);
            case 2, 3 ->
                placed.migrating(new Phase.Migrating(node, 2, node.equals(SELF) ? OTHER : SELF, OPERATION, any(1, 2)));
            case 4 -> placed.stopped(node).withDesired(any(DesiredState.values()));
            case 5 -> old.withStopRequest(new StopRequest(OPERATION, any(StopRequest.Way.values())));
            case 6 -> old.withoutStopRequest();
            case 7 -> old.withOutsideAct(any(OutsideAct.Kind.values()), node);
            case 8 ->
                old.withSpec(
                        spec.withProtectionLevel(any(ProtectionLevel.values())).withUnleased(oneIn(2)));
            default -> placed;
        };
        records.compute(vm, (id, before) -> oneIn(15) ? null : next);
    }

    private void changeGuest(VmId vm) {
        guests.compute(vm, (id, before) -> oneIn(5) ? null : anyGuest(vm));
        lookalikes.compute(
                vm,
                (id, before) -> oneIn(8)
                        ? anyGuest(vm)
                                .withHypervisorId(any("A", "B"))
                                .withReplicationRole(oneIn(3) ? ReplicationRole.STANDBY : ReplicationRole.NONE)
                        : null);
    }

    private GuestStatus anyGuest(VmId vm) {
        return guest(vm, any(GuestState.RUNNING, GuestState.PAUSED, any(GuestState.values()), any(GuestState.values())))
                .withIsSending(oneIn(8))
                .withIsShutDown(oneIn(4))
                .withBusyWith(oneIn(10) ? "a backup" : "")
                .withVitals(any(Vitals.values()));
    }

    private GuestStatus guest(VmId vm, GuestState state) {
        GuestStatus guest = new GuestStatus(vm, state, 1L << 30, false, "");
        return hasRegistrations ? guest.withHypervisorId("A").withDefinition(oneIn(8) ? "b.vmcx" : "a.vmcx") : guest;
    }

    private NodeEvent answer(NodeDecision decision) {
        return switch (decision) {
            case NodeDecision.Read read ->
                oneIn(15) ? new NodeEvent.NotRead(read.id(), read.subject(), "away") : read(read);
            case NodeDecision.ReadRecord read -> {
                Optional<SeenVm> found =
                        Optional.ofNullable(records.get(read.vm())).map(ReadRecord::new);
                yield oneIn(15)
                        ? new NodeEvent.RecordNotRead(read.vm(), read.id(), "away")
                        : new NodeEvent.RecordRead(read.vm(), read.id(), found);
            }
            case NodeDecision.Poll poll -> {
                List<GuestStatus> all = new ArrayList<>(guests.values());
                all.addAll(lookalikes.values());
                yield oneIn(15) ? new NodeEvent.PollFailed(poll.id(), "away") : new NodeEvent.Polled(poll.id(), all);
            }
            case NodeDecision.TakeSurvey survey -> {
                List<HostedVm> all = guests.values().stream().map(HostedVm::of).toList();
                yield new NodeEvent.Surveyed(survey.id(), Optional.of(new Survey(all, HostAbilities.UNKNOWN)));
            }
            case NodeDecision.Commit commit ->
                records.replace(commit.vm(), commit.seen().record(), commit.next()) && !oneIn(15)
                        ? new NodeEvent.Committed(commit.vm(), commit.id(), new ReadRecord(commit.next()))
                        : new NodeEvent.NotCommitted(commit.vm(), commit.id(), "lost");
            default -> call(decision);
        };
    }

    private NodeEvent read(NodeDecision.Read read) {
        Assignments assignments = Assignments.none(SELF);
        for (VmRecord record : records.values()) {
            assignments = assignments.follow(record);
        }

        return switch (read.subject()) {
            case ASSIGNMENTS -> new NodeEvent.AssignmentsRead(read.id(), assignments);
            case SETTINGS -> new NodeEvent.SettingsRead(read.id(), ClusterSettings.DEFAULTS);
            case NODE -> new NodeEvent.NodeRead(read.id(), Optional.empty());
        };
    }

    private NodeEvent call(NodeDecision decision) {
        if (!(decision instanceof NodeDecision.Call asked)) {
            return new NodeEvent.Tick();
        }
        return switch (asked.call().kind()) {
            case COPY_DEFINITION, PREPARE_IMPORT, LOCATE, RETIRE, RETIRE_TO_START, RETIRE_URGENTLY, SEPARATE, TIDY ->
                new NodeEvent.Tick();
            case CLOSE_HANDLES, CLOSE_HANDLES_BY_WINRM ->
                new NodeEvent.HandlesClosed(asked.vm(), asked.id(), new ClosedHandles(1, ""));
            case TRY_DISKS -> outcome(asked.vm(), asked.id(), GuestState.RUNNING);
            case RECOVERY_ABANDON -> outcome(asked.vm(), asked.id(), GuestState.PAUSED);
            default -> outcome(asked.vm(), asked.id(), asked.call().result().orElse(null));
        };
    }

    /** What a call does and what it answers are independent. */
    private NodeEvent outcome(VmId vm, long id, @Nullable GuestState state) {
        if (!oneIn(3)) {
            guests.compute(vm, (name, before) -> state == null ? null : guest(vm, state));
        }
        return oneIn(3)
                ? new NodeEvent.Failed(vm, id, any(FailureKind.values()), "refused", "")
                : new NodeEvent.Done(vm, id);
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    @SafeVarargs
    private <T> T any(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
