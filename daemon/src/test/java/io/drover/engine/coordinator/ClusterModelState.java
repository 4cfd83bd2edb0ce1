package io.drover.engine.coordinator;

import io.drover.model.ClusterSettings;
import io.drover.model.NodeId;
import io.drover.model.NodeRecord;
import io.drover.model.Operation;
import io.drover.model.OperationId;
import io.drover.model.OperationStep;
import io.drover.model.Phase;
import io.drover.model.Reason;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.model.VoterSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The hosts, records and clock of a {@link ClusterModel}, and the queries on them. */
abstract class ClusterModelState {
    public static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    final TreeMap<NodeId, FakeHost> hosts = new TreeMap<>();
    final Records records = new Records();
    final List<Reason> told = new ArrayList<>();
    private final List<VmId> copiesTurnedOff = new ArrayList<>();
    public Instant now = START;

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

    /** The node that a VM's record names as its own. */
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
