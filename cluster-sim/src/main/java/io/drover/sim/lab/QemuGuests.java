package io.drover.sim.lab;

import io.drover.codec.VmCodec;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.proto.v1.DesiredState;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Result;
import io.drover.sim.shell.ClusterPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Counting QEMU guests, scaled down to the laboratory's size. */
final class QemuGuests implements LabGuests {
    /** The acts that {@link #perform} knows. */
    static final Set<Class<? extends Act>> ACTS = Set.of(Act.GuestCrash.class);

    private final Scale scale;
    private final LabCluster lab;
    private final GuestLedger ledger;

    QemuGuests(ClusterPlan plan, Path root, boolean isNamespaced) {
        this.scale = Scale.of(plan);
        List<Long> memory = new ArrayList<>();
        Set<Integer> devices = new HashSet<>();
        for (ClusterPlan.Node node : plan.nodes()) {
            memory.add(node.isWitness() ? 0 : scale.scaled(node.memory()) >> 20);
            if (node.hasFencing()) {
                devices.add(memory.size());
            }
        }
        this.lab = LabCluster.of(
                root,
                new LabCluster.Layout(memory, plan.servers(), isNamespaced, devices),
                FreePorts::of,
                LabNode::setProbed);
        this.ledger = new GuestLedger(root);
    }

    @Override
    public LabCluster cluster() {
        return lab;
    }

    @Override
    public void add(Act.Add vm) {
        lab.addGuest(
                VmCodec.toProto(
                        vm.spec().withMemory(scale.scaled(vm.spec().memory())).withCpus(1)),
                vm.node().map(NodeId::value).orElse(""),
                vm.isRunning() ? DesiredState.DESIRED_STATE_RUNNING : DesiredState.DESIRED_STATE_OFF);
    }

    @Override
    public void powerIs(String node, boolean isOn) {
        // Its guests are among the node's processes.
    }

    @Override
    public void perform(Act act) {
        lab.killGuest(((Act.GuestCrash) act).vm().value());
    }

    @Override
    public void repair() {
        // A crash leaves nothing broken.
    }

    @Override
    public Optional<String> executes(String vm, Duration within) {
        return ledger.executes(vm, within);
    }

    @Override
    public void wanted(String vm, boolean isWanted) {
        ledger.wanted(vm, isWanted);
    }

    @Override
    public int restarts(String vm) {
        return ledger.restarts(vm);
    }

    @Override
    public int migrations(String vm) {
        return ledger.migrations(vm);
    }

    @Override
    public Duration longestSilence(String vm) {
        return ledger.longestSilence(vm);
    }

    @Override
    public List<String> doubles() {
        return ledger.doubles();
    }

    @Override
    public List<String> diskFaults(Map<VmId, Result.OfVm> found) {
        List<String> faults = new ArrayList<>();
        found.forEach((vm, result) -> faults.addAll(disk(vm.value(), result)));
        return faults;
    }

    private List<String> disk(String vm, Result.OfVm found) {
        List<String> faults = new ArrayList<>();
        GuestTruth truth = lab.truth(vm);
        // A sector that was written while the disk was read may look like a gap.
        List<String> gaps =
                truth.diskGaps().isEmpty() ? List.of() : lab.truth(vm).diskGaps();
        gaps.forEach(gap -> faults.add("VM " + vm + ": its disk lacks what it wrote between ticks " + gap));
        boolean isRunning = found.state().equals("running");
        if (isRunning != truth.diskHeld() && (isRunning || found.state().equals("off"))) {
            faults.add("VM " + vm + ": is " + found.state() + ", and its disk is "
                    + (truth.diskHeld() ? "in use" : "not in use"));
        }
        return faults;
    }

    @Override
    public void close() {
        try (lab) {
            ledger.close();
        }
    }
}
