package io.drover.api.history;

import com.google.protobuf.Timestamp;
import io.drover.api.ClusterAccess;
import io.drover.api.FanOut;
import io.drover.api.Observers;
import io.drover.codec.HistoryCodec;
import io.drover.engine.coordinator.requests.References;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.history.ShiftIndex;
import io.drover.engine.history.Timelines;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.history.RecordedOutages;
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
import io.drover.proto.v1.ListHostOutagesRequest;
import io.drover.proto.v1.ListLoadRequest;
import io.drover.proto.v1.LoadPoint;
import io.drover.proto.v1.VmAvailability;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Gathers the agents' histories for an operator. Runs on the coordinator unless noted; thread-safe. */
public final class HistoryQueries {
    private static final Duration CALL = Duration.ofSeconds(3);

    /** Short, because a node can gather the shifts by itself. */
    private static final Duration COORDINATOR_CALL = Duration.ofSeconds(2);

    private static final int HOST_OUTAGES_MAX = 10_000;
    private static final int VMS_MAX = 200;
    private static final int OUTAGES_MAX = 100;

    /** These two keep an answer with all outages below gRPC's limit of 4 MiB. */
    private static final int ALL_OUTAGES_MAX = 20_000;

    private static final int ANSWER_BYTES = 1 << 20;

    /** The newest shift is a second or two behind, and that is no unknown time. */
    private static final Duration BEHIND = Duration.ofSeconds(5);

    private final ClusterAccess cluster;

    private final GatheredShifts shifts;

    HistoryQueries(ClusterAccess cluster, Predicate<NodeId> isCopied, InstantSource clock) {
        this.shifts = new GatheredShifts(cluster, isCopied, clock, Optional.empty());
        this.cluster = cluster;
    }

    public CompletionStage<GetAvailabilityResponse> uptime(GetAvailabilityRequest request) {
        ZoneId zone = zone(request.getTimeZone());
        return cluster.lastKnownView().thenCompose(view -> {
            Instant since =
                    request.hasSince() ? TimeOrder.later(moment(request.getSince()), Instant.EPOCH) : Instant.EPOCH;
            Instant until = TimeOrder.earlier(view.now(), request.hasUntil() ? moment(request.getUntil()) : view.now());
            // The first page has fetched what the later ones need.
            Instant enoughUntil = request.getSkip() == 0 ? Instant.MAX : until;
            Set<String> current = view.vms().keySet().stream().map(VmId::value).collect(Collectors.toSet());
            return UnstoredLogs.fetch(cluster, view)
                    .thenCompose(logs -> shifts.read(
                            view.voters().members(),
                            enoughUntil,
                            (index, silent) -> logs.in(
                                    index,
                                    () -> answer(request, view, sumUp(index, current, since, until, zone), silent))));
        });
    }

    private static GetAvailabilityResponse answer(
            GetAvailabilityRequest request, ClusterView view, Optional<Uptimes> uptimes, List<String> silent) {
        GetAvailabilityResponse.Builder answer =
                GetAvailabilityResponse.newBuilder().addAllSilentNodes(silent);
        List<String> all = uptimes.map(Uptimes::vms).orElse(List.of());
        List<String> named = request.getVmsList().stream()
                .map(name -> all.contains(name) ? name : known(view, name))
                .toList();
        uptimes.ifPresent(found -> fill(answer, found, named.isEmpty() ? all : named, request));
        return answer.build();
    }

    /** Returns the latest unplanned outages. Runs on any node, and needs no coordinator. */
    public CompletionStage<RecordedOutages> hostOutages(ListHostOutagesRequest request) {
        CompletionStage<RecordedOutages> prepared = cluster.coordinates()
                ? hostOutagesAsCoordinator(request)
                : Observers.call(
                                cluster.coordinator(),
                                HistoryServiceGrpc.getListHostOutagesMethod(),
                                request,
                                COORDINATOR_CALL)
                        .thenApply(HistoryCodec::fromProto);
        return prepared.exceptionallyCompose(_ -> cluster.lastKnownView()
                .thenCompose(view -> UnstoredLogs.fetch(cluster, view))
                .exceptionally(_ -> UnstoredLogs.none())
                .thenCompose(logs -> hostOutagesFrom(cluster.peers().keySet(), logs, request)));
    }

    CompletionStage<RecordedOutages> hostOutagesAsCoordinator(ListHostOutagesRequest request) {
        return cluster.withView(view -> view.voters().members())
                .thenCompose(voters -> hostOutagesFrom(voters, UnstoredLogs.none(), request));
    }

    private CompletionStage<RecordedOutages> hostOutagesFrom(
            Set<NodeId> keepers, UnstoredLogs logs, ListHostOutagesRequest request) {
        Instant until = request.hasUntil() ? Times.fromProto(request.getUntil()) : Instant.MAX;
        return shifts.read(
                keepers,
                Instant.MAX,
                (index, _) -> logs.in(
                        index,
                        () -> Timelines.outagesOf(index, until)
                                .map(outages -> outages.latest(HOST_OUTAGES_MAX))
                                .orElse(RecordedOutages.NONE)));
    }

    private static Optional<Uptimes> sumUp(
            ShiftIndex shifts, Set<String> current, Instant since, Instant until, ZoneId zone) {
        return shifts.end()
                .map(seen -> seen.isBefore(until) && seen.plus(BEHIND).isAfter(until) ? seen : until)
                .map(end -> new Uptimes(shifts, current, since, end, zone))
                .filter(uptimes -> uptimes.since().isBefore(uptimes.until()));
    }

    private static void fill(
            GetAvailabilityResponse.Builder answer, Uptimes uptimes, List<String> vms, GetAvailabilityRequest request) {
        answer.setSince(Times.toProto(uptimes.since()))
                .setUntil(Times.toProto(uptimes.until()))
                .setTotal(vms.size());
        if (request.getSkip() == 0) {
            answer.setAll(uptimes.total(vms));
        }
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

    public CompletionStage<GetLoadResponse> load(GetLoadRequest request) {
        if (request.getNode().isEmpty() == request.getVm().isEmpty()) {
            throw mistake("it must name either a node or a VM");
        }
        return cluster.withView(Function.identity())
                .thenCombine(cluster.hosts(request.getNode()), (view, hosts) -> {
                    String vm = request.getVm().isEmpty() ? "" : known(view, request.getVm());
                    SortedMap<Instant, LoadPoint> points = new ConcurrentSkipListMap<>();
                    return FanOut.ask(hosts, host -> fetch(host, vm, points))
                            .thenApply(silent -> GetLoadResponse.newBuilder()
                                    .addAllPoints(points.values())
                                    .addAllSilentNodes(silent)
                                    .build());
                })
                .thenCompose(Function.identity());
    }

    private CompletionStage<?> fetch(NodeId host, String vm, Map<Instant, LoadPoint> found) {
        return Observers.call(
                        cluster.agent(host),
                        HistoryServiceGrpc.getListLoadMethod(),
                        ListLoadRequest.newBuilder().setVm(vm).build(),
                        CALL)
                .thenAccept(own ->
                        own.getPointsList().forEach(point -> found.put(Times.fromProto(point.getAt()), point)));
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
