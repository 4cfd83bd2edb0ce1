package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.Priority;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where a set of demands goes. All shifts in their order, and then the placements in any order, are feasible.
 *
 * @param shifts the moves of other VMs that make room
 * @param left the demands that found no host
 * @param hosts all hosts afterwards
 */
public record Solution(List<Shift> shifts, List<Placed> placed, List<Demand> left, List<Host> hosts) {

    /** A move that makes room, and the VM that needs it. */
    public record Shift(PlanChecker.Move move, VmId beneficiary) {

        /** Returns the reason for the move, as a sentence fragment. */
        public String why() {
            return "it makes room for " + beneficiary;
        }
    }

    /** A demand and its host. */
    public record Placed(Demand demand, NodeId target) {}

    public Solution {
        shifts = List.copyOf(shifts);
        placed = List.copyOf(placed);
        left = List.copyOf(left);
        hosts = Collections.unmodifiableList(hosts);
    }

    /** Returns whether this leaves fewer VMs without a host. No number of VMs outweighs one of a higher priority. */
    boolean isBetterThan(Solution other) {
        return Arrays.compare(leftByPriority(), other.leftByPriority()) < 0;
    }

    private int[] leftByPriority() {
        return Stream.of(Priority.values())
                .mapToInt(priority -> (int) left.stream()
                        .flatMap(demand -> demand.group().movers().stream())
                        .filter(vm -> vm.priority() == priority)
                        .count())
                .toArray();
    }
}
