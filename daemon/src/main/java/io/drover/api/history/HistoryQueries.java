package io.drover.api.history;

import com.google.protobuf.Timestamp;
import io.drover.api.ClusterAccess;
import io.drover.api.Observers;
import io.drover.engine.coordinator.requests.References;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.text.ZoneText;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GetAvailabilityRequest;
import io.drover.proto.v1.GetAvailabilityResponse;
import io.drover.proto.v1.GetLoadRequest;
import io.drover.proto.v1.GetLoadResponse;
import io.drover.proto.v1.HistoryServiceGrpc;
import io.drover.proto.v1.ListLoadRequest;
import io.drover.proto.v1.ListLoadResponse;
import io.drover.proto.v1.ListWatchesRequest;
import io.drover.proto.v1.ListWatchesResponse;
import io.drover.proto.v1.LoadPoint;
import io.drover.proto.v1.VmAvailability;
import io.drover.proto.v1.Watch;
import io.grpc.Channel;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Gathers the agents' histories for an operator. Runs on the coordinator unless noted; thread-safe. */
public final class HistoryQueries {
    private static final Duration CALL = Duration.ofSeconds(3);
    private static final int VMS_MAX = 200;
    private static final int OUTAGES_MAX = 100;

    /** These two keep an answer with all outages below gRPC's limit of 4 MiB. */
    private static final int ALL_OUTAGES_MAX = 20_000;

    private static final int ANSWER_BYTES = 1 << 20;

    /** The newest watch is a look or two behind, and that is no unknown time. */
    private static final Duration BEHIND = Duration.ofSeconds(5);

    private final ClusterAccess cluster;

    public HistoryQueries(ClusterAccess cluster) {
        this.cluster = cluster;
    }

    public CompletionStage<GetAvailabilityResponse> availability(GetAvailabilityRequest request) {
        ZoneId zone = zone(request.getTimeZone());
        return cluster.withView(Function.identity()).thenCompose(view -> {
            Instant since =
                    request.hasSince() ? TimeOrder.later(moment(request.getSince()), Instant.EPOCH) : Instant.EPOCH;
            Instant until = TimeOrder.earlier(view.now(), request.hasUntil() ? moment(request.getUntil()) : view.now());
            Map<Timestamp, Watch> watches = new ConcurrentHashMap<>();
            Set<NodeId> keepers = new TreeSet<>(view.voters().members());
            keepers.add(cluster.self());
            // An outage or a VM's membership may have begun at any time before the period.
            return askEach(keepers, agent -> fetch(agent, Instant.EPOCH, watches))
                    .thenApplyAsync(silent -> {
                        GetAvailabilityResponse.Builder answer =
                                GetAvailabilityResponse.newBuilder().addAllSilentNodes(silent);
                        Set<String> current =
                                view.vms().keySet().stream().map(VmId::value).collect(Collectors.toSet());
                        Optional<Uptimes> uptimes = sumUp(watches.values(), current, since, until, zone);
                        List<String> all = uptimes.map(Uptimes::vms).orElse(List.of());
                        List<String> named = request.getVmsList().stream()
                                .map(name -> all.contains(name) ? name : known(view, name))
                                .toList();
                        uptimes.ifPresent(found -> fill(answer, found, named.isEmpty() ? all : named, request));
                        return answer.build();
                    });
        });
    }

    /** Returns the outages of all VMs, from the agents that answer. Needs no coordinator. */
    public CompletionStage<List<VmAvailability>> outages() {
        Map<Timestamp, Watch> watches = new ConcurrentHashMap<>();
        Set<NodeId> agents = new TreeSet<>(cluster.peers().keySet());
        agents.add(cluster.self());
        return askEach(agents, agent -> fetch(agent, Instant.EPOCH, watches))
                .thenApplyAsync(silent -> end(watches.values()).stream()
                        .map(end -> new Uptimes(watches.values(), Set.of(), Instant.EPOCH, end, ZoneOffset.UTC))
                        .flatMap(uptimes -> uptimes.vms().stream().map(vm -> uptimes.of(vm, ALL_OUTAGES_MAX)))
                        .toList());
    }

    private static Optional<Instant> end(Collection<Watch> watches) {
        return watches.stream().map(watch -> Times.fromProto(watch.getUntil())).reduce(TimeOrder::later);
    }

    private static Optional<Uptimes> sumUp(
            Collection<Watch> watches, Set<String> current, Instant since, Instant until, ZoneId zone) {
        return end(watches)
                .map(seen -> seen.isBefore(until) && seen.plus(BEHIND).isAfter(until) ? seen : until)
                .map(end -> new Uptimes(watches, current, since, end, zone))
                .filter(uptimes -> uptimes.since().isBefore(uptimes.until()));
    }

    private static void fill(
            GetAvailabilityResponse.Builder answer, Uptimes uptimes, List<String> vms, GetAvailabilityRequest request) {
        answer.setSince(Times.toProto(uptimes.since()))
                .setUntil(Times.toProto(uptimes.until()))
                .setTotal(vms.size());
        long bytes = 0;
        for (String name : vms.stream()
                .skip(Integer.toUnsignedLong(request.getSkip()))
                .limit(VMS_MAX)
                .toList()) {
            VmAvailability vm = uptimes.of(name, request.getAllOutages() ? ALL_OUTAGES_MAX : OUTAGES_MAX);
            answer.addVms(vm);
            bytes += vm.getSerializedSize();
            if (request.getAllOutages() && bytes > ANSWER_BYTES) {
                break;
            }
        }
    }

    private static CompletionStage<?> fetch(Channel agent, Instant after, Map<Timestamp, Watch> found) {
        CompletableFuture<ListWatchesResponse> answer = new CompletableFuture<>();
        HistoryServiceGrpc.newStub(agent)
                .withDeadlineAfter(CALL)
                .listWatches(
                        ListWatchesRequest.newBuilder()
                                .setAfter(Times.toProto(after))
                                .build(),
                        Observers.completing(answer));
        return answer.thenCompose(some -> {
            some.getWatchesList().forEach(watch -> found.merge(watch.getSince(), watch, HistoryQueries::longer));
            return some.getMore()
                    ? fetch(
                                    agent,
                                    Times.fromProto(some.getWatches(some.getWatchesCount() - 1)
                                            .getUntil()),
                                    found)
                            .thenApply(rest -> some)
                    : CompletableFuture.completedStage(some);
        });
    }

    private static Watch longer(Watch one, Watch other) {
        return Times.fromProto(one.getUntil()).isAfter(Times.fromProto(other.getUntil())) ? one : other;
    }

    public CompletionStage<GetLoadResponse> load(GetLoadRequest request) {
        if (request.getNode().isEmpty() == request.getVm().isEmpty()) {
            throw mistake("it must name either a node or a VM");
        }
        return cluster.withView(Function.identity())
                .thenCombine(cluster.hosts(request.getNode()), (view, hosts) -> {
                    String vm = request.getVm().isEmpty() ? "" : known(view, request.getVm());
                    SortedMap<Instant, LoadPoint> points = new ConcurrentSkipListMap<>();
                    return askEach(hosts, agent -> fetch(agent, vm, points))
                            .thenApply(silent -> GetLoadResponse.newBuilder()
                                    .addAllPoints(points.values())
                                    .addAllSilentNodes(silent)
                                    .build());
                })
                .thenCompose(Function.identity());
    }

    private static CompletionStage<?> fetch(Channel agent, String vm, Map<Instant, LoadPoint> found) {
        CompletableFuture<ListLoadResponse> answer = new CompletableFuture<>();
        HistoryServiceGrpc.newStub(agent)
                .withDeadlineAfter(CALL)
                .listLoad(ListLoadRequest.newBuilder().setVm(vm).build(), Observers.completing(answer));
        return answer.thenAccept(own ->
                own.getPointsList().forEach(point -> found.put(Times.fromProto(point.getAt()), point)));
    }

    /** Completes with the nodes that have not answered. */
    private CompletionStage<List<String>> askEach(Collection<NodeId> nodes, Function<Channel, CompletionStage<?>> ask) {
        Set<String> silent = new ConcurrentSkipListSet<>();
        CompletableFuture<?>[] asked = nodes.stream()
                .map(node -> cluster.agent(node)
                        .map(agent -> ask.apply(agent).handle((answer, failure) -> failure == null))
                        .orElse(CompletableFuture.completedStage(false))
                        .thenAccept(hasAnswered -> {
                            if (!hasAnswered) {
                                silent.add(node.value());
                            }
                        })
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(asked).thenApply(all -> List.copyOf(silent));
    }

    private static String known(ClusterView view, String name) {
        return References.named(view, name)
                .orElseThrow(() -> new RequestException(References.noSuchVm(view, name)))
                .id()
                .value();
    }

    private static Instant moment(Timestamp time) {
        if (!Times.isValid(time)) {
            throw mistake("a time is out of range");
        }
        return Times.fromProto(time);
    }

    private static ZoneId zone(String name) {
        try {
            return name.isEmpty() ? ZoneOffset.UTC : ZoneText.parse(name);
        } catch (IllegalArgumentException e) {
            throw mistake("'" + name + "' is not a time zone");
        }
    }

    private static RequestException mistake(String why) {
        return new RequestException(RequestError.of(ErrorKind.USAGE, "the request is not accepted", why));
    }
}
