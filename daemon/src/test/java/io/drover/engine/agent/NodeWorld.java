package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.UsualSettings;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeRecord;
import io.drover.model.report.Survey;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.Assignments;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * One node's core in a small world: a store, a hypervisor and a lease that do what they are told, when they are told
 * to. What must never happen is checked as it happens.
 */
class NodeWorld {
    static final NodeId SELF = new NodeId("hv1");
    static final NodeId OTHER = new NodeId("hv2");

    /** A promise is broken. */
    static final class Broken extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Broken(String text) {
            super(text);
        }
    }

    final List<String> story = new ArrayList<>();
    final Map<VmId, SeenVm> store = new TreeMap<>();
    final Map<VmId, GuestState> guests = new TreeMap<>();
    /** How the hypervisor knows guests of which the records do not say it. */
    String hypervisorId = "";

    String definition = "";
    /** Virtual machines that are not the cluster's, and bear the names of such. */
    final List<GuestStatus> namesakes = new ArrayList<>();

    Vitals vitals = Vitals.UNKNOWN;
    boolean isEndingUnknown;
    long lastCrash;
    final Set<VmId> locked = new HashSet<>();
    /** Guests whose memory is being sent. */
    final Set<VmId> sending = new HashSet<>();

    final Set<VmId> sessions = new HashSet<>();
    /** What the core has asked for and nobody has done yet. */
    final Deque<NodeDecision> asked = new ArrayDeque<>();

    /** Answers that come later, or once more. */
    final List<NodeEvent> late = new ArrayList<>();

    final List<NodeDecision> told = new ArrayList<>();
    final Map<GuestControl, Integer> failing = new HashMap<>();
    private final NodeWorldHypervisor hypervisor = new NodeWorldHypervisor(this);
    private int lives;
    /** Guests here whose VMs have executed elsewhere since: their memory does not fit their disks any more. */
    final Set<VmId> outdated = new HashSet<>();

    NodeRecord node = NodeRecord.unseen(SELF, true).joined();
    ClusterSettings settings = UsualSettings.NEWEST;
    LeaseState lease = LeaseState.NONE;
    private final Map<VmId, Phase> removedIn = new HashMap<>();
    boolean isMarked;

    /** Which guests are the cluster's, as the node's disk says. */
    ProtectedGuests clustered = ProtectedGuests.NONE;
    /** Id of the last decision that lets a guest execute, and the same when the lease was last lost. */
    private long lastId;

    long lostAt;
    boolean isRejoining;
    boolean isStoreAway;
    Instant now = Instant.parse("2030-01-01T00:00:00Z");
    /** Whether registrations are handed over, once the core has begun. */
    boolean hasRegistrations;
    /** What the hypervisor says to surveys; they fail if it is empty. */
    int surveys;

    Optional<Survey> surveyed = Optional.empty();
    /** What the hypervisor says to the next hand-over; done if empty. */
    Optional<String> handOverFails = Optional.empty();
    /** The other node has them already: they stay here. */
    boolean isStale;

    int handOvers;
    NodeCore core = new NodeCore(SELF, 1, false, false, Optional.empty());

    long incarnation() {
        return node.incarnation();
    }

    static VmId vm(int number) {
        return new VmId("vm" + number);
    }

    VmRecord added(VmId vm) {
        return VmRecord.added(VmSpec.of(vm, 1L << 30), DesiredState.RUNNING);
    }

    /** Begins, with the lease held. */
    NodeWorld started() {
        start(Optional.empty());
        become(LeaseState.HELD);
        settle();
        return this;
    }

    /** A VM is given to this node, which starts it. */
    void runsHere(VmId vm) {
        started();
        change(added(vm).assignedTo(SELF));
        settle();
        assertThat(guest(vm)).contains(GuestState.RUNNING);
    }

    void start(Optional<InheritedLease> inherited) {
        start(inherited, Map.of());
    }

    private void start(Optional<InheritedLease> inherited, Map<VmId, Instant> lateStarts) {
        isRejoining = false;
        lastId = 0;
        lostAt = 0;
        core = new NodeCore(SELF, incarnation(), false, hasRegistrations, Optional.empty());
        give(new NodeEvent.Started(isMarked, inherited, inherited.isEmpty(), clustered, lateStarts));
    }

    /** The next incarnation begins; what the last one had asked for is not done any more. */
    void rejoin(Optional<InheritedLease> inherited) {
        node = node.joined();
        asked.clear();
        late.clear();
        sessions.clear();
        lease = LeaseState.NONE;
        tell("joins as incarnation " + incarnation());
        start(inherited, core.facts().lateStarts());
    }

    void tell(String text) {
        story.add(now + " " + text);
    }

    // ---- events

    void give(NodeEvent event) {
        for (NodeDecision decision : core.on(event, now)) {
            take(decision);
        }
    }

    void become(LeaseState next) {
        if (lease == LeaseState.HELD && next != LeaseState.HELD) {
            lostAt = lastId;
        }
        lease = next;
        tell("lease " + next);
        give(new NodeEvent.LeaseChanged(next));
    }

    void pass(Duration time) {
        Instant end = now.plus(time);
        for (int i = 0; core.wakeAt().filter(at -> !at.isAfter(end)).isPresent(); i++) {
            if (i > 10_000) {
                throw new Broken("wakes up again and again: " + core.wakeAt());
            }
            Instant at = core.wakeAt().orElseThrow();
            now = at.isAfter(now) ? at : now;
            give(new NodeEvent.Tick());
            settle();
        }
        now = end;
        give(new NodeEvent.Tick());
        settle();
    }

    /** Does all that is asked for, in order, until nothing more is. */
    void settle() {
        for (int i = 0; !asked.isEmpty(); i++) {
            if (i > 10_000) {
                throw new Broken("does not come to rest: " + asked);
            }
            give(act(asked.removeFirst()));
        }
    }

    /** Does the next thing of a kind. */
    <D extends NodeDecision> D next(Class<D> kind) {
        D found = asked.stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst()
                .orElseThrow(() -> new AssertionError("asked for " + asked + " (expected: a " + kind + ")"));
        asked.remove(found);
        return found;
    }

    /** Takes the next hypervisor call, which must be of this kind. */
    NodeDecision.Call next(GuestCall.Kind kind) {
        NodeDecision.Call found = next(NodeDecision.Call.class);
        assertThat(found.call().kind()).isEqualTo(kind);
        return found;
    }

    /** Carries out the decisions up to the next hypervisor call, and takes that call. It must be of this kind. */
    NodeDecision.Call await(GuestCall.Kind kind) {
        while (!isAsked(NodeDecision.Call.class)) {
            give(act(asked.removeFirst()));
        }
        return next(kind);
    }

    boolean isAsked(Class<? extends NodeDecision> kind) {
        return asked.stream().anyMatch(kind::isInstance);
    }

    // ---- decisions

    private void take(NodeDecision decision) {
        check(decision);
        switch (decision) {
            case NodeDecision.SetHoldMark mark -> {
                isMarked = mark.isSet();
                tell("hold mark " + isMarked);
            }
            case NodeDecision.NoteHeldForLease saved -> tell("noted as saved for the lease: " + saved.vm());
            case NodeDecision.TurnOffForLease off -> {
                if (guests.replace(off.vm(), GuestState.RUNNING, GuestState.OFF)) {
                    tell("stopped " + off.vm());
                }
            }
            case NodeDecision.KeepProtected keep -> clustered = keep.guests();
            case NodeDecision.Rejoin rejoin -> {
                tell("rejoin: " + rejoin.why());
                isRejoining = true;
            }
            case NodeDecision.BeginSend send -> {
                VmId vm = send.seen().record().id();
                sessions.add(vm);
                tell("sends " + vm);
            }
            case NodeDecision.Tell _,
                    NodeDecision.VoidAttempt _,
                    NodeDecision.HintMigration _,
                    NodeDecision.TellMigrations _ -> told.add(decision);
            default -> asked.add(decision);
        }
    }

    /** What may be decided. */
    private void check(NodeDecision decision) {
        if (decision instanceof NodeDecision.Call call) {
            check(call);
        } else if (decision instanceof NodeDecision.Commit commit) {
            boolean isClaim = commit.next().phase() instanceof Phase.Placed
                    && !commit.next().phase().equals(record(commit.vm()).phase());
            if (isClaim && lease != LeaseState.HELD) {
                throw new Broken("claims without a lease: " + commit);
            }
        }
    }

    /** Lists the kinds itself, so that it notices one that declares the wrong precondition. */
    private void check(NodeDecision.Call decision) {
        lastId = decision.id();
        switch (decision.call().kind()) {
            case START, RESTORE, RESUME, RESUME_ON_REQUEST, TRY_DISKS, RECOVERY_RESUME ->
                beginsToExecute(decision.vm(), decision);
            case PAUSE_FOR_LEASE -> {
                if (!isMarked) {
                    throw new Broken("pauses before it has set the mark: " + decision);
                }
            }
            default -> {}
        }
    }

    private void beginsToExecute(VmId vm, NodeDecision decision) {
        if (lease != LeaseState.HELD || isRejoining) {
            throw new Broken("lets a guest execute without a lease: " + decision);
        }
        if (!clustered.contains(vm)) {
            throw new Broken("lets a guest execute that the guard does not know of: " + decision);
        }
        Phase phase = core.facts().record(vm).map(seen -> seen.record().phase()).orElseGet(() -> removedIn.get(vm));
        if (!new Phase.Placed(SELF, incarnation()).equals(phase)) {
            throw new Broken("lets a guest execute by " + phase + ": " + decision);
        }
    }

    VmRecord record(VmId vm) {
        return core.facts().record(vm).orElseThrow().record();
    }

    // ---- what is done

    /** Does what is asked for; the answer. */
    NodeEvent act(NodeDecision decision) {
        return switch (decision) {
            case NodeDecision.Read read ->
                isStoreAway ? new NodeEvent.NotRead(read.id(), read.subject(), "away") : read(read);
            case NodeDecision.ReadRecord read ->
                isStoreAway
                        ? new NodeEvent.RecordNotRead(read.vm(), read.id(), "away")
                        : new NodeEvent.RecordRead(read.vm(), read.id(), Optional.ofNullable(store.get(read.vm())));
            case NodeDecision.TakeSurvey survey -> {
                surveys++;
                yield new NodeEvent.Surveyed(survey.id(), surveyed);
            }
            case NodeDecision.Poll poll -> hypervisor.poll(poll);
            case NodeDecision.Commit commit ->
                isStoreAway || !isStored(commit)
                        ? new NodeEvent.NotCommitted(commit.vm(), commit.id(), "conflict")
                        : new NodeEvent.Committed(commit.vm(), commit.id(), store.get(commit.vm()));
            default -> hypervisor.call((NodeDecision.Call) decision);
        };
    }

    private NodeEvent read(NodeDecision.Read read) {
        return switch (read.subject()) {
            case SETTINGS -> new NodeEvent.SettingsRead(read.id(), settings);
            case NODE -> new NodeEvent.NodeRead(read.id(), Optional.of(node));
            case ASSIGNMENTS -> {
                Assignments mine = Assignments.none(SELF);
                for (SeenVm seen : store.values()) {
                    mine = mine.follow(seen.record());
                }
                yield new NodeEvent.AssignmentsRead(read.id(), mine);
            }
        };
    }

    private record Stored(VmRecord record, int life, int version) implements SeenVm {
        @Override
        public boolean isOlderThan(SeenVm other) {
            Stored next = (Stored) other;
            return life == next.life ? version < next.version : life < next.life;
        }
    }

    private boolean isStored(NodeDecision.Commit commit) {
        SeenVm seen = store.get(commit.vm());
        if (seen == null || !seen.equals(commit.seen())) {
            return false;
        }
        write(commit.next());
        return true;
    }

    /** Writes a record, whoever does it; the core learns of it only by a hint. */
    void write(VmRecord next) {
        SeenVm before = store.get(next.id());
        store.put(
                next.id(),
                before instanceof Stored known
                        ? new Stored(next, known.life, known.version + 1)
                        : new Stored(next, ++lives, 0));
        if (next.phase() instanceof Phase.Placed placed && !placed.owner().equals(SELF)) {
            outdated.add(next.id());
        }
        tell("record of " + next.id() + ": " + next.phase() + " " + next.desired());
    }

    /** Somebody else writes a record, and the core is told that something has changed. */
    void change(VmRecord next) {
        write(next);
        give(new NodeEvent.Hinted(WatchedRecord.ASSIGNMENTS));
    }

    /** Somebody removes a VM from the cluster, and its guest stays as it is. */
    void removed(VmId vm) {
        core.facts()
                .record(vm)
                .ifPresent(last -> removedIn.put(vm, last.record().phase()));
        store.remove(vm);
        give(new NodeEvent.Hinted(WatchedRecord.ASSIGNMENTS));
    }

    void fence(FencingState state) {
        node = node.withFencing(state, "test");
        give(new NodeEvent.Hinted(WatchedRecord.NODE));
    }

    /** An agent on another host has joined under this node's name. */
    void joinElsewhere() {
        node = node.joined();
        give(new NodeEvent.Hinted(WatchedRecord.NODE));
    }

    // ---- questions

    Phase phase(VmId vm) {
        return store.containsKey(vm) ? store.get(vm).record().phase() : removedIn.get(vm);
    }

    Optional<GuestState> guest(VmId vm) {
        return Optional.ofNullable(guests.get(vm));
    }
}
