package io.drover.sim.bench;

import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmSpec;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Makes up the VMs of a cluster with simulated hypervisors. */
final class GeneratedVms {
    private static final List<String> STEMS = List.of("web", "sql", "files", "dc", "build", "terminal", "erp", "mail");
    private static final List<VmPriority> PRIORITIES =
            List.of(VmPriority.VM_PRIORITY_LOW, VmPriority.VM_PRIORITY_MEDIUM, VmPriority.VM_PRIORITY_HIGH);

    private GeneratedVms() {}

    static List<VmSpec> of(int count, long seed) {
        Random random = new Random(seed);
        return IntStream.range(0, count)
                .mapToObj(number -> VmSpec.newBuilder()
                        .setName(STEMS.get(random.nextInt(STEMS.size())) + "-" + number)
                        .setMemory(128L << 20 << random.nextInt(4))
                        .setCpus(1)
                        // That describes a new VM, which no host has yet.
                        .setBootImage("/guest.img")
                        .setPriority(PRIORITIES.get(random.nextInt(PRIORITIES.size())))
                        .setLiveMigratable(true)
                        .setFailback(FailbackMode.FAILBACK_MODE_POLICY)
                        .setMaxRestarts(3)
                        .setMaxRelocates(3)
                        .build())
                .toList();
    }
}
