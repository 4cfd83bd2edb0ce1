package io.drover.engine.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.failover.VoterChoice;
import io.drover.engine.coordinator.requests.Intake;
import io.drover.engine.coordinator.requests.References;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.ClusterSettings;
import io.drover.model.DesiredState;
import io.drover.model.FailbackMode;
import io.drover.model.FailoverPolicyBuilder;
import io.drover.model.GuestState;
import io.drover.model.NodeId;
import io.drover.model.NodeRecord;
import io.drover.model.Operation;
import io.drover.model.OperationId;
import io.drover.model.Problem;
import io.drover.model.ShutdownPolicy;
import io.drover.model.UnmanagedGuests;
import io.drover.model.VmRecord;
import io.drover.model.VmSpec;
import io.drover.model.VoterSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A cluster in memory: the stored records, hosts with fake agents, and a coordinator that decides once a second.
 * Applies proposals as the store would (all of one or nothing of it, only if the records are as the view had them), and
 * checks {@link Invariants} after each of them.
 */
public final class ClusterModel extends ClusterModelState {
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
                                .withStrangers(new UnmanagedGuests(1, new TreeSet<>())));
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
        List<NodeId> founders = hosts.keySet().stream().limit(VoterChoice.MOST).toList();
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
        List<Proposal> proposals = Coordinator.decide(view);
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
    public Problem refused(Request request) {
        Verdict verdict = ask(request);
        assertThat(verdict).isInstanceOf(Verdict.Refused.class);
        return ((Verdict.Refused) verdict).problem();
    }

    private void commit(ClusterView view, Proposal proposal) {
        if (!lost.test(proposal) && records.commit(view, proposal, invariants)) {
            told.addAll(proposal.reasons());
        }
    }
}
