package io.drover.sim.estates;

import io.drover.sim.hyperv.host.EmulatedCluster;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Refit;
import io.drover.sim.hyperv.host.Vm;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Where a cause or a lookalike is planted.
 *
 * @param vm the VM that it concerns, on the source
 * @param sourceVms all VMs of the source, to which it may add
 * @param hit the targets that it concerns
 */
record Plot(
        EmulatedCluster cluster,
        List<EmulatedHost> hosts,
        List<EmulatedHost> hit,
        Draft vm,
        List<Draft> sourceVms,
        Random random) {

    EmulatedHost source() {
        return hosts.getFirst();
    }

    /** Returns the source, and the targets that are not hit. */
    Stream<EmulatedHost> spared() {
        return hosts.stream().filter(host -> !hit.contains(host));
    }

    void refitHit(Consumer<Refit> how) {
        hit.stream().map(Refit::new).forEach(how);
    }

    void later(Consumer<Vm> what) {
        vm.later.add(what);
    }

    void laterByHand(Consumer<OtherHands> what) {
        later(made -> what.accept(new OtherHands(source(), made)));
    }

    Draft addVm(String name, String root) {
        Draft added = new Draft(name, root);
        sourceVms.add(added);
        return added;
    }
}
