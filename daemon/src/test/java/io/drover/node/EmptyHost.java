package io.drover.node;

import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.HostLoad;
import io.drover.hypervisor.SendListener;
import io.drover.hypervisor.SendOptions;
import io.drover.hypervisor.StorageListener;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.DiskAccess;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.SavedState.Saver;
import io.drover.model.vm.ShutdownProgress;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.ForcedStops;
import io.drover.node.port.GuestMoves;
import io.drover.node.port.Guests;
import io.drover.node.port.Permit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A host without guests, which makes ready to receive one, and notes which it was to start. Whatever else is asked of
 * it is a mistake. Not safe for several threads.
 */
public class EmptyHost implements Guests, GuestMoves {
    /** What it says of itself. */
    public static final HostFacts FACTS = new HostFacts(1L << 30, 4, List.of(), "pc-1", "fake/tcp", List.of(), "1");

    private final long memoryFree;
    private final List<VmId> started = new ArrayList<>();
    private boolean isReceiving;

    /** With so many bytes for guests. */
    public EmptyHost(long memoryFree) {
        this.memoryFree = memoryFree;
    }

    /** Whether it waits for a guest. */
    public boolean isReceiving() {
        return isReceiving;
    }

    /** Guests that it was to start; none has come to run. */
    public List<VmId> started() {
        return List.copyOf(started);
    }

    private static <T> CompletionStage<T> now(T value) {
        return CompletableFuture.completedStage(value);
    }

    private static <T> CompletionStage<T> unexpected(String call) {
        return CompletableFuture.failedStage(new AssertionError(call + ": not for a host without guests"));
    }

    @Override
    public CompletionStage<Incoming> receive(VmSpec vm, StoragePlan plan) {
        isReceiving = true;
        return now(new Awaited());
    }

    private final class Awaited implements Incoming {
        @Override
        public String endpoint() {
            return "here";
        }

        @Override
        public CompletionStage<Void> resume(Permit permit) {
            return unexpected("resume");
        }

        @Override
        public CompletionStage<Void> discard() {
            isReceiving = false;
            return CompletableFuture.completedStage(null);
        }
    }

    @Override
    public CompletionStage<List<GuestStatus>> poll() {
        return now(List.of());
    }

    @Override
    public CompletionStage<HostFacts> facts() {
        return now(FACTS);
    }

    @Override
    public CompletionStage<HostLoad> load() {
        return now(new HostLoad(memoryFree, 0));
    }

    @Override
    public CompletionStage<DiskAccess> access(DiskSpec disk) {
        return now(DiskAccess.READ);
    }

    @Override
    public boolean isAtomic() {
        return false;
    }

    @Override
    public boolean hasRegistrations() {
        return false;
    }

    @Override
    public CompletionStage<Boolean> accepts(String host, int port) {
        return now(false);
    }

    @Override
    public CompletionStage<OptionalLong> freeSpace(String folder) {
        return now(OptionalLong.of(0L));
    }

    @Override
    public void learn(ProtectedGuests listed) {}

    @Override
    public void learn(VmSpec vm) {}

    @Override
    public CompletionStage<Void> start(VmSpec vm, Saver saver, Permit permit) {
        started.add(vm.id());
        return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Void> control(VmId vm, GuestControl action, Permit permit) {
        return unexpected("control");
    }

    @Override
    public CompletionStage<ShutdownProgress> shutDown(VmId vm, Duration wait, Permit permit) {
        return unexpected("shutDown");
    }

    @Override
    public CompletionStage<Void> turnOff(VmId vm, Permit permit) {
        return unexpected("turnOff");
    }

    @Override
    public ForcedStops forcedStops() {
        return new ForcedStops() {
            @Override
            public CompletionStage<Map<VmId, CompletionStage<Boolean>>> guests() {
                return CompletableFuture.completedStage(Map.of());
            }

            @Override
            public CompletionStage<Boolean> endProcess(VmId vm, Permit permit) {
                return unexpected("endProcess");
            }

            @Override
            public CompletionStage<Boolean> turnOff(VmId vm, boolean evenIfPaused, Permit permit) {
                return unexpected("turnOff");
            }
        };
    }

    @Override
    public CompletionStage<Void> forget(VmId vm) {
        return unexpected("forget");
    }

    @Override
    public CompletionStage<Outgoing> send(
            VmSpec vm, NodeId target, String endpoint, SendOptions options, SendListener listener) {
        return unexpected("send");
    }

    @Override
    public CompletionStage<Void> abandonSending(VmId vm) {
        return unexpected("abandonSending");
    }

    @Override
    public CompletionStage<Outgoing> moveStorage(
            VmId vm, StoragePlan plan, Duration timeout, StorageListener listener) {
        return unexpected("moveStorage");
    }

    @Override
    public CompletionStage<Void> handOver(VmSpec vm, NodeId owner) {
        return unexpected("handOver");
    }
}
