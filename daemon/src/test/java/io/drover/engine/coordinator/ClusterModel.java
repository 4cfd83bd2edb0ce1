package io.drover.engine.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.requests.Intake;
import io.drover.engine.coordinator.requests.References;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.UnmanagedGuests;
import io.drover.model.node.VoterSet;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.FailoverPolicyBuilder;
import io.drover.model.settings.ShutdownPolicy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A cluster in memory: the stored records, hosts with fake agents, and a coordinator that decides once a second.
 * Applies proposals as the store would (all of one or nothing of it, only if the records are as the view had them), and
 * checks {@link Invariants} after each of them.
 */
public final class ClusterModel {
    public static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    final TreeMap<NodeId, FakeHost> hosts = new TreeMap<>();
    final Map<VmId, Double> loads = new HashMap<>();
    final Records records = new Records();
    final List<Reason> told = new ArrayList<>();
    private final List<VmId> copiesTurnedOff = new ArrayList<>();
    public Instant now = START;

    final GuestFaultScript guestFaults = new GuestFaultScript();
    private final FakeCoordinatorShell shell = new FakeCoordinatorShell(this);
    private final Invariants invariants = new Invariants(this);
    private MoveScript moves = (vm, source, target, attempt) -> MoveScript.End.ARRIVES;
    private Predicate<Proposal> lost = proposal -> false;
    private Runnable meanwhile = () -> {};
    private boolean isFounded = true;
    private int roundsOfMove = 2;

    /** Hosts of 64 GiB named hv1, hv2 and so on, all in contact, and a coordinator that has settled. */
    public static ClusterModel of(int hosts) {
        ClusterModel cluster = new ClusterModel();
        for (int i = 1; i <= hosts; i++) {
            cluster.host("hv" + i, 64);
        }
        return cluster;
    }

    /** The same, just created: nobody votes yet. */
    public static ClusterModel unfounded(int hosts) {
        ClusterModel cluster = new ClusterModel();
        cluster.isFounded = false;
        for (int i = 1; i <= hosts; i++) {
            cluster.host("hv" + i, 64);
        }
        return cluster;
    }

    /** Adds a host, or changes the memory of one that has no guests yet. */
    public ClusterModel host(String name, long gib) {
        NodeId id = new NodeId(name);
        hosts.put(id, new FakeHost(this, id, gib << 30));
        boolean isFounder = records.voters().version() == 0;
        records.nodes()
                .put(
                        id,
                        NodeRecord.unseen(id, isFounder)
                                .joined()
                                .withUnmanaged(new UnmanagedGuests(1, new TreeSet<>())));
        if (!isFounder) {
            host(id).lease().renew();
        }
        shell.hear(host(id));
        return this;
    }

    /** A VM that runs on a host. */
    public ClusterModel running(String vm, String host, long gib) {
        return running(Specs.of(vm, gib), host);
    }

    /** A VM that runs on a host. */
    public ClusterModel running(VmSpec spec, String name) {
        FakeHost host = host(name);
        host.guest(spec.id().value(), GuestState.RUNNING, spec.memory() >> 30);
        records.vms()
                .put(
                        spec.id(),
                        VmRecord.added(spec, DesiredState.RUNNING)
                                .assignedTo(host.id())
                                .claimedBy(host.id(), host.incarnation()));
        shell.hear(host);
        return this;
    }

    /** The processors that a guest keeps busy, wherever it runs. */
    public ClusterModel load(String vm, double processors) {
        loads.put(new VmId(vm), processors);
        return this;
    }

    /** Adds a VM that should run and has no host yet. */
    public ClusterModel waiting(VmSpec spec) {
        return put(VmRecord.added(spec, DesiredState.RUNNING));
    }

    /** A VM that is off. */
    public ClusterModel off(VmSpec spec) {
        records.vms().put(spec.id(), VmRecord.added(spec, DesiredState.OFF));
        return this;
    }

    /** Puts a record as it is. */
    public ClusterModel put(VmRecord vm) {
        records.vms().put(vm.id(), vm);
        return this;
    }

    /** Puts a record as it is. */
    public ClusterModel put(NodeRecord node) {
        records.nodes().put(node.id(), node);
        return this;
    }

    /** Puts a record as it is. */
    public ClusterModel put(Operation operation) {
        records.operations().put(operation.id(), operation);
        return this;
    }

    public ClusterModel settings(ClusterSettings settings) {
        records.settings(settings);
        return this;
    }

    public ClusterModel moves(MoveScript script) {
        this.moves = script;
        return this;
    }

    /** Moves take this many seconds. */
    public ClusterModel roundsOfMove(int rounds) {
        this.roundsOfMove = rounds;
        return this;
    }

    /** Proposals that are silently not stored. */
    public ClusterModel lose(Predicate<Proposal> lost) {
        this.lost = lost;
        return this;
    }

    /** Happens between a coordinator's decision and its being stored. */
    public ClusterModel meanwhile(Runnable meanwhile) {
        this.meanwhile = meanwhile;
        return this;
    }

    /** The guest does not listen when it is asked to shut down. */
    public ClusterModel deaf(String vm) {
        guestFaults.deaf(vm);
        return this;
    }

    /** The guest's starts fail, or succeed again. */
    public ClusterModel unstartable(String vm, boolean fails) {
        guestFaults.unstartable(vm, fails);
        return this;
    }

    /** With another policy of what the cluster does by itself. */
    public ClusterModel failback(FailbackMode mode) {
        FailoverPolicyBuilder next = FailoverPolicyBuilder.builder(settings().failover());
        return settings(settings().withFailover(next.failback(mode).build()));
    }

    /** With another policy of what becomes of VMs whose hosts shut down. */
    public ClusterModel shutdown(ShutdownPolicy policy) {
        FailoverPolicyBuilder next = FailoverPolicyBuilder.builder(settings().failover());
        return settings(settings().withFailover(next.shutdownPolicy(policy).build()));
    }

    /** Time passes until nothing is under way and nothing is decided for a while. */
    public ClusterModel quiet() {
        int quiet = 0;
        for (int i = 0; i < 600 && quiet < 5; i++) {
            boolean open = operations().values().stream()
                    .anyMatch(operation -> !operation.state().isFinal());
            quiet = tick().isEmpty() && !open ? quiet + 1 : 0;
        }
        assertThat(quiet).as("it comes to rest").isEqualTo(5);
        return this;
    }

    /** The next so many starts of a guest on one host fail. */
    public ClusterModel startFails(String vm, String host, int times) {
        guestFaults.startFails(vm, host, times);
        return this;
    }

    /** The guest cannot be stopped, or can be again. */
    public ClusterModel unstoppable(String vm, boolean fails) {
        guestFaults.unstoppable(vm, fails);
        return this;
    }

    public MoveScript moves() {
        return moves;
    }

    public int roundsOfMove() {
        return roundsOfMove;
    }

    /** An agent's write. */
    public void store(VmRecord next) {
        invariants.change(records.vms().get(next.id()), next);
        records.vms().put(next.id(), next);
    }

    /** The first five nodes have always voted. */
    private void found() {
        if (!isFounded || records.voters().version() > 0 || hosts.isEmpty()) {
            return;
        }
        List<NodeId> founders = hosts.keySet().stream().limit(VoterSet.MOST).toList();
        TreeSet<NodeId> members = new TreeSet<>(founders);
        records.put(new VoterSet(founders.size(), members, members, true));
        hosts.values().forEach(host -> host.lease().learn(records.voters()));
        hosts.values().forEach(host -> host.lease().renew());
        hear();
    }

    /** What this coordinator has found out so far, laid over what is stored and reported. */
    public ClusterView view() {
        found();
        return shell.view();
    }

    /** A record that a later version of Drover has written. */
    public ClusterModel unreadable(String path) {
        shell.unreadable(path);
        return this;
    }

    /** Another coordinator takes over: it has the records, and has heard nobody yet. */
    public ClusterModel newCoordinator() {
        found();
        shell.takeOver();
        return this;
    }

    /** A host that has a fencing device, for the coordinators that follow. */
    public ClusterModel device(String name) {
        host(name).withDevice();
        shell.resetEvidence();
        return this;
    }

    /** Nodes that their fencing devices have switched off. */
    public List<NodeId> shot() {
        return shell.shot();
    }

    /** The agents report. */
    public void hear() {
        hosts.values().forEach(shell::hear);
    }

    /** One decision of the coordinator, and what is stored of it. */
    public List<Proposal> round() {
        ClusterView view = view();
        List<Proposal> proposals = Coordinator.decide(view, ClusterSettings.DEFAULTS);
        meanwhile.run();
        proposals.forEach(proposal -> commit(view, proposal));
        invariants.hold();
        shell.fence();
        return proposals;
    }

    /** A second passes: the agents act and report, the coordinator decides. */
    public List<Proposal> tick() {
        now = now.plusSeconds(1);
        found();
        shell.cutPower();
        hosts.values().forEach(FakeHost::act);
        hear();
        return round();
    }

    public ClusterModel ticks(int count) {
        for (int i = 0; i < count; i++) {
            tick();
        }
        return this;
    }

    /** Skips a time in which leases are renewed and nothing else happens. */
    public ClusterModel skip(Duration time) {
        now = now.plus(time);
        hosts.values().forEach(host -> host.lease().renew());
        return this;
    }

    /** Time passes until something is so; fails if it is not so in time. */
    public ClusterModel until(BooleanSupplier condition, Duration limit) {
        Instant end = now.plus(limit);
        while (!condition.getAsBoolean()) {
            if (!now.isBefore(end)) {
                throw new AssertionError("it is not so after " + limit + "; operations: " + records.operations()
                        + ", VMs: " + records.vms());
            }
            tick();
        }
        return this;
    }

    /** Time passes until an operation has ended. */
    public Operation end(OperationId id) {
        until(() -> operation(id).state().isFinal(), Duration.ofMinutes(5));
        return operation(id);
    }

    /** Asks, and stores what is accepted. */
    public Verdict ask(Request request) {
        ClusterView view = view();
        Verdict verdict = Intake.answer(view, References.resolve(view, request));
        if (verdict instanceof Verdict.Accepted accepted) {
            commit(view, accepted.proposal());
            invariants.hold();
        }
        return verdict;
    }

    /** Asks for something that becomes an operation. */
    public OperationId begin(Request request) {
        Verdict verdict = ask(request);
        assertThat(verdict).isInstanceOf(Verdict.Accepted.class);
        return ((Verdict.Accepted) verdict).operation().orElseThrow();
    }

    /** Asks for something that is refused and changes nothing. */
    public RequestError refused(Request request) {
        Verdict verdict = ask(request);
        assertThat(verdict).isInstanceOf(Verdict.Refused.class);
        return ((Verdict.Refused) verdict).problem();
    }

    private void commit(ClusterView view, Proposal proposal) {
        if (!lost.test(proposal) && records.commit(view, proposal, invariants)) {
            told.addAll(proposal.reasons());
        }
    }

    public FakeHost host(String name) {
        return host(new NodeId(name));
    }

    public FakeHost host(NodeId id) {
        return hosts.get(id);
    }

    public SortedMap<NodeId, FakeHost> hosts() {
        return Collections.unmodifiableSortedMap(hosts);
    }

    public NodeRecord node(String name) {
        return records.nodes().get(new NodeId(name));
    }

    public SortedMap<NodeId, NodeRecord> nodes() {
        return Collections.unmodifiableSortedMap(records.nodes());
    }

    public SortedMap<VmId, VmRecord> vms() {
        return Collections.unmodifiableSortedMap(records.vms());
    }

    public SortedMap<OperationId, Operation> operations() {
        return Collections.unmodifiableSortedMap(records.operations());
    }

    public Optional<VmRecord> vm(VmId vm) {
        return Optional.ofNullable(records.vms().get(vm));
    }

    public VmRecord vm(String vm) {
        return records.vms().get(new VmId(vm));
    }

    /** Returns what the status offers for a VM, as the command line words it. */
    public String toDo(String vm) {
        return RemedyText.of(Diagnosis.of(view(), Validation.NONE, any -> Optional.empty())
                .vmRemedies()
                .getOrDefault(new VmId(vm), Remedy.NONE));
    }

    public String nodeOf(String vm) {
        return vm(vm).phase().node().map(NodeId::value).orElse("nowhere");
    }

    public Operation operation(OperationId id) {
        return records.operations().get(id);
    }

    public OperationStep step(OperationId id, String vm) {
        return records.operations().get(id).step(new VmId(vm)).orElseThrow();
    }

    public ClusterSettings settings() {
        return records.settings();
    }

    public Instant now() {
        return now;
    }

    /** Reasons of everything that was stored, in order. */
    public List<String> told() {
        return told.stream()
                .map(reason -> reason.subject() + " " + reason.text())
                .toList();
    }

    public List<Reason> reasons() {
        return List.copyOf(told);
    }

    /** How many live moves have begun. */
    public long movesBegun() {
        return told().stream()
                .filter(text -> text.contains(" moves live from "))
                .count();
    }

    /** Guests that an agent found executing against the records. */
    public List<VmId> copiesTurnedOff() {
        return List.copyOf(copiesTurnedOff);
    }

    void copyTurnedOff(VmId vm) {
        copiesTurnedOff.add(vm);
    }

    public void joinAgain(NodeId id) {
        records.nodes().compute(id, (key, record) -> record.joined());
    }

    boolean isToBeCancelled(Phase.Migrating migration, VmId vm) {
        return Optional.ofNullable(records.operations().get(migration.operation()))
                .filter(operation -> operation.cancelRequested()
                        || operation
                                .step(vm)
                                .filter(OperationStep::cancelRequested)
                                .isPresent())
                .isPresent();
    }

    public VoterSet voters() {
        return records.voters();
    }

    /** Monotonic time, the same for all. */
    long nanos() {
        return Duration.between(START, now).toNanos();
    }

    /** Whether two hosts reach each other. */
    boolean isLinked(FakeHost one, FakeHost other) {
        return one == other ? one.isUp() : one.isUp() && other.isUp() && !one.isCut() && !other.isCut();
    }
}
