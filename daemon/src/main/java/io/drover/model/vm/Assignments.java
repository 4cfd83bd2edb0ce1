package io.drover.model.vm;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All of a node's assignments: the single record that its agent watches.
 *
 * @param byVm the assignments, sorted by VM name
 */
public record Assignments(NodeId node, SortedMap<VmId, Assignment> byVm) {
    public Assignments {
        byVm = Collections.unmodifiableSortedMap(new TreeMap<>(byVm));
    }

    /** Returns an empty set of assignments. */
    public static Assignments none(NodeId node) {
        return new Assignments(node, new TreeMap<>());
    }

    /** Returns a copy with the VM's assignment set or removed to match its record. */
    public Assignments follow(VmRecord vm) {
        return follow(List.of(vm));
    }

    /** Returns a copy that matches several VM records, applied in order. */
    public Assignments follow(Collection<VmRecord> vms) {
        SortedMap<VmId, Assignment> next = new TreeMap<>(byVm);
        for (VmRecord vm : vms) {
            Optional<AssignmentRole> role = roleIn(vm.phase());
            if (role.isPresent()) {
                next.put(vm.id(), new Assignment(vm.id(), vm.generation(), vm.revision(), role.get()));
            } else {
                next.remove(vm.id());
            }
        }
        return new Assignments(node, next);
    }

    public Assignments without(VmId vm) {
        SortedMap<VmId, Assignment> next = new TreeMap<>(byVm);
        next.remove(vm);
        return new Assignments(node, next);
    }

    private Optional<AssignmentRole> roleIn(Phase phase) {
        if (phase instanceof Phase.Migrating migrating) {
            if (migrating.source().equals(node)) {
                return Optional.of(AssignmentRole.SOURCE);
            }
            return migrating.target().equals(node) ? Optional.of(AssignmentRole.TARGET) : Optional.empty();
        }
        return phase.nodes().contains(node) ? Optional.of(AssignmentRole.OWNER) : Optional.empty();
    }
}
