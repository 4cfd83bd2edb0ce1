package io.drover.runtime.host;

import com.sun.jna.Platform;
import io.drover.hyperv.host.ServiceIdentity;
import io.drover.hypervisor.DiskRequests;
import io.drover.hypervisor.Hypervisor;
import io.drover.model.node.HostEndpoint;
import io.drover.model.report.DiskUse;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.HostProbes;
import io.drover.platform.polling.MonotonicClock;
import io.drover.runtime.process.Workers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Probes real hosts and their files. Each has its own threads, so a share that hangs delays nothing else. Thread-safe. */
public final class NetworkHostProbes implements HostProbes, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkHostProbes.class);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(4);
    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private final Hypervisor hypervisor;
    private final OwnEndpoints own = new OwnEndpoints();
    private final Workers network = new Workers("drover-host-probe", Workers.URGENT_THREADS);
    private final Workers storage = new Workers("drover-disk-use", Workers.URGENT_THREADS);

    /** Creates the probes of a node that has no endpoints yet. */
    public NetworkHostProbes(Hypervisor hypervisor) {
        this.hypervisor = hypervisor;
    }

    /**
     * Keeps the endpoints of a Hyper-V host current, in the background. Call at most once.
     *
     * @param advertisedHost the name or address at which other nodes reach this agent
     */
    public void learnEndpoints(URI winRm, String advertisedHost) {
        network.execute(() -> {
            try {
                do {
                    refresh(winRm, advertisedHost);
                } while (MonotonicClock.SYSTEM.sleep(own.list().isEmpty() ? RETRY_INTERVAL : REFRESH_INTERVAL));
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void refresh(URI winRm, String advertisedHost) throws InterruptedException {
        List<HostEndpoint> before = own.list();
        try {
            own.refresh(
                            ownAddresses(winRm, advertisedHost),
                            address -> network.call(() -> ServiceIdentity.read(address, ANSWER_LIMIT)))
                    .get();
        } catch (IOException | ExecutionException e) {
            LOG.debug("the endpoints of this host cannot be refreshed: {}", e.toString());
        }
        if (!own.list().equals(before)) {
            LOG.info(
                    "other nodes can probe this host at {}",
                    own.list().stream().map(HostEndpoint::address).toList());
        }
    }

    private static List<URI> ownAddresses(URI winRm, String advertisedHost) throws IOException {
        InetAddress host = InetAddress.getByName(winRm.getHost());
        boolean isLoopback = host.isLoopbackAddress();
        if (isLoopback && InetAddress.getByName(advertisedHost).isLoopbackAddress()) {
            // The whole cluster is on one machine, whose other services say nothing about an emulated host.
            return OwnEndpoints.addresses(winRm, true, List.of());
        }
        boolean runsOnHost = Platform.isWindows() && (isLoopback || isOwnInterface(host));
        return OwnEndpoints.addresses(
                winRm, !isLoopback, runsOnHost ? HostNetworks.find().addresses() : List.of());
    }

    private static boolean isOwnInterface(InetAddress address) throws IOException {
        return !address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) != null;
    }

    @Override
    public List<HostEndpoint> ownEndpoints() {
        return own.list();
    }

    @Override
    public CompletionStage<Optional<String>> identify(String address) {
        return network.call(() -> identifyOther(URI.create(address)))
                .toCompletableFuture()
                .completeOnTimeout(Optional.empty(), ANSWER_LIMIT.toNanos(), TimeUnit.NANOSECONDS);
    }

    /**
     * Hosts can have the same address on an internal switch. With a wildcard certificate or a cloned GUID, this host
     * would then answer for a dead one.
     */
    private static Optional<String> identifyOther(URI address) {
        try {
            return isOwnInterface(InetAddress.getByName(address.getHost()))
                    ? Optional.empty()
                    : ServiceIdentity.read(address, ANSWER_LIMIT);
        } catch (IOException e) {
            LOG.debug("{} cannot be probed: {}", address, e.toString());
            return Optional.empty();
        }
    }

    @Override
    public CompletionStage<DiskUse> diskUse(VmSpec vm) {
        return storage.call(() -> hypervisor.diskUse(vm));
    }

    @Override
    public CompletionStage<Void> requestDisks(VmSpec vm) {
        return storage.call(() -> {
            new DiskRequests(hypervisor::localPath).make(vm);
            return null;
        });
    }

    @Override
    public void close() {
        network.close();
        storage.close();
    }
}
