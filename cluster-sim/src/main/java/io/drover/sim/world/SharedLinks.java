package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Kernel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * Migration networks on which transfers compete. Each link is shared fairly, and what one transfer cannot use goes to
 * the others. The links are as the cluster's settings describe them at the start.
 */
public final class SharedLinks {

    private final Kernel kernel;
    private final PlacementPolicy policy;
    private final List<Transfer> transfers = new ArrayList<>();
    private long updatedAt;
    private long changes;

    /** One copy of a guest's memory. */
    final class Transfer {
        /** The bytes per second of each link on its way, by name. */
        private final Map<String, Long> links = new TreeMap<>();

        private final Runnable done;
        private double left;
        private double rate;

        private Transfer(long bytes, Runnable done) {
            this.left = bytes;
            this.done = done;
        }

        long bytesLeft() {
            update();
            return (long) left;
        }

        /** Returns its current bytes per second. */
        long rate() {
            return (long) rate;
        }

        /** Ends it without a notice. */
        void abort() {
            update();
            if (transfers.remove(this)) {
                share();
            }
        }
    }

    SharedLinks(Kernel kernel, PlacementPolicy policy) {
        this.kernel = kernel;
        this.policy = policy;
    }

    /**
     * Begins a transfer; empty if the source's link is not described.
     *
     * @param limit its own limit in bytes per second, or 0
     */
    Optional<Transfer> begin(VmSpec vm, NodeId source, NodeId target, long limit, Runnable done) {
        if (policy.linkOf(source) == 0) {
            return Optional.empty();
        }
        Transfer transfer = new Transfer(vm.memory(), done);
        transfer.links.put("of " + vm.id(), limit);
        transfer.links.put("from " + source, policy.linkOf(source));
        transfer.links.put("to " + target, policy.linkOf(target));
        policy.racks()
                .uplinks(source, target)
                .forEach(rack -> transfer.links.put(
                        (rack.nodes().contains(source) ? "up " : "down ") + rack.name(), rack.uplink()));
        transfer.links.values().removeIf(rate -> rate == 0);
        update();
        transfers.add(transfer);
        share();
        return Optional.of(transfer);
    }

    private void update() {
        double seconds = (kernel.now() - updatedAt) / 1e9;
        transfers.forEach(transfer -> transfer.left = Math.max(0, transfer.left - transfer.rate * seconds));
        updatedAt = kernel.now();
    }

    /** Fills the tightest link first, and then shares what is left of the others. */
    private void share() {
        Map<String, Double> free = new TreeMap<>();
        transfers.forEach(transfer -> transfer.links.forEach((name, rate) -> free.put(name, (double) rate)));
        List<Transfer> open = new ArrayList<>(transfers);
        while (!open.isEmpty()) {
            Map<String, List<Transfer>> users = new TreeMap<>();
            open.forEach(transfer -> transfer.links
                    .keySet()
                    .forEach(name ->
                            users.computeIfAbsent(name, _ -> new ArrayList<>()).add(transfer)));
            ToDoubleFunction<Map.Entry<String, List<Transfer>>> share = link ->
                    free.getOrDefault(link.getKey(), 0.0) / link.getValue().size();
            Map.Entry<String, List<Transfer>> tightest =
                    Collections.min(users.entrySet(), Comparator.comparingDouble(share));
            double rate = share.applyAsDouble(tightest);
            for (Transfer transfer : tightest.getValue()) {
                transfer.rate = rate;
                transfer.links.keySet().forEach(name -> free.merge(name, -rate, Double::sum));
            }
            open.removeAll(tightest.getValue());
        }
        long change = ++changes;
        transfers.stream()
                .min(Comparator.comparingDouble(transfer -> transfer.left / transfer.rate))
                .ifPresent(first -> kernel.after((long) Math.ceil(first.left / first.rate * 1e9), () -> {
                    if (change == changes) {
                        first.abort();
                        first.left = 0;
                        first.done.run();
                    }
                }));
    }
}
