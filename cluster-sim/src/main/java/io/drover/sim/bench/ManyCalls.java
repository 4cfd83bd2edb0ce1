package io.drover.sim.bench;

import io.drover.proto.v1.VmSpec;
import io.drover.sim.lab.Waits;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Calls a real cluster from many threads at once. Blocks. */
final class ManyCalls {
    /** The coordinator stores one request after the other, so more would only wait. */
    private static final int ADDED_AT_ONCE = 16;

    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private ManyCalls() {}

    /** Runs a task for each number from 0 to below the count. */
    static void run(int threads, int count, IntConsumer task) {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            IntStream.range(0, count)
                    .mapToObj(number -> CompletableFuture.runAsync(() -> task.accept(number), pool))
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            pool.shutdownNow();
        }
    }

    /** Adds VMs to the nodes node1, node2 and so on, in turn. */
    static void addVms(Client client, int nodes, int count, IntFunction<VmSpec> vms) {
        run(ADDED_AT_ONCE, count, number -> {
            VmSpec vm = vms.apply(number);
            String node = "node" + (number % nodes + 1);
            Waits.until(node + " takes " + vm.getName(), RETRY, LIMIT, () -> isAdded(client, vm, node));
        });
    }

    /** A host that is slow to report takes no VMs for a moment. */
    private static boolean isAdded(Client client, VmSpec vm, String node) {
        try {
            client.add(vm, node);
            return true;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.FAILED_PRECONDITION) {
                throw e;
            }
            return false;
        }
    }
}
