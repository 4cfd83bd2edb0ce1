package io.drover.node;

import io.drover.model.VmId;
import java.util.HashMap;
import java.util.Map;

/** Averages the processors that each guest keeps busy, so that no spike steers a VM. Not thread-safe. */
final class LoadAverages {
    /** There is a sample each second, so the average follows within about a minute. */
    private static final double WEIGHT = 1.0 / 60;

    private static final double HUNDREDTHS = 100;

    private Map<VmId, Double> averages = Map.of();

    /** A guest that has just come counts with its whole load, because no later placement must overlook it. */
    void add(Map<VmId, Double> sample) {
        Map<VmId, Double> next = new HashMap<>();
        sample.forEach((vm, load) -> next.put(vm, WEIGHT * load + (1 - WEIGHT) * averages.getOrDefault(vm, load)));
        averages = next;
    }

    /** Returns the averages in hundredths of a processor, without the idle guests. */
    Map<VmId, Double> rounded() {
        Map<VmId, Double> rounded = new HashMap<>();
        averages.forEach((vm, load) -> rounded.put(vm, Math.round(load * HUNDREDTHS) / HUNDREDTHS));
        rounded.values().removeIf(load -> load == 0);
        return rounded;
    }
}
