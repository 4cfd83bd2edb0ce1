package io.drover.cli.node;

import io.drover.model.VmId;
import io.drover.proto.v1.Rack;
import io.drover.proto.v1.VmStatus;
import java.util.ArrayList;
import java.util.List;

/**
 * Says which settings a successor with a new name does not inherit. Drover does not guess: the new host may stand in
 * another rack, and may lack the licence for which a VM was tied to the old one.
 */
final class Inheritance {
    private Inheritance() {}

    /** Returns one sentence for each rack and each list of owners that names the old node. */
    static List<String> leftOut(String old, String successor, List<Rack> racks, List<VmStatus> vms) {
        List<String> sentences = new ArrayList<>();
        if (old.equals(successor)) {
            return sentences;
        }
        for (Rack rack : racks) {
            if (rack.getNodesList().contains(old)) {
                sentences.add("rack " + rack.getName() + " still refers to " + old + "; replace it with " + successor
                        + " by running: drover rack set");
            }
        }
        for (VmStatus vm : vms) {
            owners(vm, "possibleOwners", vm.getSpec().getPossibleOwnersList(), old, successor, sentences);
            owners(vm, "preferredOwners", vm.getSpec().getPreferredOwnersList(), old, successor, sentences);
        }
        return sentences;
    }

    private static void owners(
            VmStatus vm, String setting, List<String> nodes, String old, String successor, List<String> sentences) {
        if (nodes.contains(old)) {
            List<String> renamed = nodes.stream()
                    .map(node -> node.equals(old) ? successor : node)
                    .distinct()
                    .toList();
            sentences.add("VM " + vm.getName() + " still refers to " + old + "; once " + successor
                    + " has joined: drover vm set " + new VmId(vm.getName()).argument() + " " + setting + "="
                    + String.join(",", renamed));
        }
    }
}
