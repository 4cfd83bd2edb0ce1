package io.drover.hyperv.smb;

import io.drover.config.HypervisorConfig;
import io.drover.hyperv.smb.SrvsvcSession.OpenFile;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.HandleAccess;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Closes handles on one file server, within a time limit. Each node of a clustered server may list only its own
 * handles, so all are called, and at the same time. Thread-safe.
 */
public final class SmbFileServer {
    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);
    private static final Duration FIRST_LOOKUP = Duration.ofSeconds(2);

    /** The DNS server may have failed with the host. After this long, the nodes of the last lookup are used. */
    private static final Duration LATER_LOOKUP = Duration.ofMillis(200);

    /** Chooses the handles to close. It is called on a thread for each node. */
    public interface Selection {
        /** Takes the server's local folder for each requested share. */
        Predicate<OpenFile> of(Map<String, String> folders);
    }

    /** Finds the names or addresses at which the nodes are called. May block. */
    interface Lookup {
        List<String> nodes() throws UnknownHostException;
    }

    private final String name;
    private final Lookup lookup;
    private final Function<String, FileServerNode> newNode;
    private final Duration timeLimit;
    private final LongSupplier nanos;
    private volatile Map<String, FileServerNode> known;
    private @Nullable FutureTask<Boolean> lastLookup;

    /** @param host what is called until a lookup has succeeded */
    SmbFileServer(
            String name,
            String host,
            Lookup lookup,
            Function<String, SrvsvcSession.Connector> connectors,
            Duration timeLimit,
            LongSupplier nanos) {
        this.name = name;
        this.lookup = lookup;
        this.newNode = node ->
                new FileServerNode(node.equals(host) ? name : name + " (" + node + ")", connectors.apply(node), nanos);
        this.timeLimit = timeLimit;
        this.nanos = nanos;
        this.known = Map.of(host, newNode.apply(host));
    }

    /** Returns a server that Windows calls as the account of this process. */
    public static SmbFileServer throughWindows(String name) {
        return new SmbFileServer(
                name,
                name,
                () -> FileServerNames.SYSTEM.forWindows(name),
                node -> () -> NetapiSession.connect(name, node),
                TIME_LIMIT,
                MonotonicClock.SYSTEM::nanos);
    }

    /** Returns a server that is called with a configured account. */
    public static SmbFileServer of(String name, HypervisorConfig.Hyperv.SmbServer config) {
        return of(name, config, FileServerNames.SYSTEM);
    }

    /** The same, with another name service than the system's. */
    public static SmbFileServer of(String name, HypervisorConfig.Hyperv.SmbServer config, FileServerNames names) {
        String host = config.address().host();
        return new SmbFileServer(
                name,
                host,
                () -> names.addresses(host),
                node -> () -> SmbjSession.connect(config, node),
                TIME_LIMIT,
                MonotonicClock.SYSTEM::nanos);
    }

    /**
     * Closes the selected handles, and waits until no node lists them. Blocks for up to 10 s, and begins no
     * NetFileClose after it has returned. Does not throw. A node that fails is an obstacle, and delays no other node.
     *
     * @param isPermitted asked before each handle is closed, on other threads
     */
    public ClosedHandles close(Set<String> shares, Selection selection, BooleanSupplier isPermitted) {
        Deadline deadline = MonotonicClock.SYSTEM.in(timeLimit);
        Map<OpenFile, Long> claims = new ConcurrentHashMap<>();
        Map<FileServerNode, CloseRequest> requests = new LinkedHashMap<>();
        nodes().forEach(node -> requests.put(node, new CloseRequest(shares, selection, isPermitted, claims, nanos)));
        requests.forEach(FileServerNode::begin);
        ClosedHandles closed = ClosedHandles.NONE;
        for (Map.Entry<FileServerNode, CloseRequest> each : requests.entrySet()) {
            await(each.getValue().result, deadline);
            closed = closed.plus(each.getKey().end(each.getValue()));
        }
        return closed;
    }

    /** Finds out whether handles on a share may be closed on every node, and closes none. Blocks for up to 5 s. Does not throw. */
    public HandleAccess access(String share) {
        Deadline deadline = MonotonicClock.SYSTEM.in(timeLimit.dividedBy(2));
        Map<FileServerNode, Future<HandleAccess>> asked = new LinkedHashMap<>();
        nodes().forEach(node -> asked.put(node, node.access(share)));
        List<HandleAccess> answers = new ArrayList<>();
        try {
            for (Map.Entry<FileServerNode, Future<HandleAccess>> each : asked.entrySet()) {
                HandleAccess answer = await(each.getValue(), deadline)
                        .orElseGet(() -> new HandleAccess(
                                HandleAccess.Status.UNREACHABLE,
                                HandleAccess.ServerKind.UNKNOWN,
                                each.getKey().noAnswer()));
                if (answers.isEmpty() && each.getKey().isStandalone()) {
                    return answer;
                }
                answers.add(answer);
            }
        } finally {
            asked.values().forEach(answer -> answer.cancel(false));
        }
        return answers.stream()
                .filter(answer -> answer.status() != HandleAccess.Status.ALLOWED)
                .findFirst()
                .orElse(answers.get(0));
    }

    /** A standalone server may have further addresses, in networks that this host is not meant to reach. */
    private List<FileServerNode> nodes() {
        Deadline deadline;
        FutureTask<Boolean> running;
        synchronized (this) {
            deadline = MonotonicClock.SYSTEM.in(lastLookup == null ? FIRST_LOOKUP : LATER_LOOKUP);
            running = lastLookup == null || lastLookup.isDone() ? beginLookup() : lastLookup;
            lastLookup = running;
        }
        await(running, deadline);
        List<FileServerNode> nodes = List.copyOf(known.values());
        return nodes.get(0).isStandalone() ? nodes.subList(0, 1) : nodes;
    }

    private FutureTask<Boolean> beginLookup() {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            Map<String, FileServerNode> found = new LinkedHashMap<>();
            for (String node : lookup.nodes()) {
                found.put(node, Objects.requireNonNullElseGet(known.get(node), () -> newNode.apply(node)));
            }
            known = found;
            return true;
        });
        Thread.ofPlatform().name("drover-lookup-" + name).daemon().start(task);
        return task;
    }

    private static <T> Optional<T> await(Future<T> answer, Deadline end) {
        try {
            return Optional.of(answer.get(end.remainingNs(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        }
    }
}
