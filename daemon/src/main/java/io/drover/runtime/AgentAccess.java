package io.drover.runtime;

import io.drover.api.AnswerThreads;
import io.drover.api.CapacityResponses;
import io.drover.api.ClusterAccess;
import io.drover.api.ConfigResponses;
import io.drover.api.Forwarding;
import io.drover.api.OperationResponses;
import io.drover.api.SharedAnswer;
import io.drover.api.StateChanges;
import io.drover.api.StatusResponses;
import io.drover.api.Turns;
import io.drover.api.access.MissedReplacements;
import io.drover.api.access.TlsProbe;
import io.drover.codec.OperationCodec;
import io.drover.config.AgentConfig;
import io.drover.engine.coordinator.requests.Discoveries;
import io.drover.engine.coordinator.requests.Discovery;
import io.drover.engine.coordinator.requests.References;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.history.LostGuest;
import io.drover.model.operation.Operation;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.Fault;
import io.drover.model.problem.RecordedFailover;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.report.FoundVm;
import io.drover.node.Neighbours;
import io.drover.node.Node;
import io.drover.node.seat.AcceptedRequest;
import io.drover.node.seat.CoordinatorSeat;
import io.drover.proto.v1.ExplainVmResponse;
import io.drover.proto.v1.GetCapacityResponse;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.VmStatus;
import io.drover.proto.v1.WatchOperationResponse;
import io.drover.runtime.process.EventLoop;
import io.grpc.Channel;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Serves the API from the coordinator's seat, or from the records if there is no coordinator. */
final class AgentAccess implements ClusterAccess {
    /** How long a status waits for a busy loop before falling back on the last round. */
    private static final Duration STATUS_WAIT = Duration.ofMillis(10);

    /** Rounds run twice a second. An older view means the loop is stuck, and is not shown. */
    private static final Duration VIEW_AGE_MAX = Duration.ofSeconds(1);

    private static final Duration IDLE_STATUS_KEPT = Duration.ofSeconds(30);

    private record Published(ClusterView view, Instant at) {}

    private record Built(ClusterView view, GetStatusResponse status) {}

    private final String cluster;
    private final NodeId self;
    private final String ownAddress;
    private final EventLoop loop;
    private final CoordinatorSeat seat;
    private final Neighbours neighbours;
    private final StateChanges states;
    private final Function<String, Channel> channels;
    private final Optional<AgentTls> security;
    private final SurvivorKnowledge survivor;
    private final Validations validations = new Validations();
    private final SharedAnswer<GetStatusResponse> statuses = new SharedAnswer<>(this::buildStatus);
    private final Turns partialStatuses = new Turns();
    private final Turns staleStatuses = new Turns();
    private volatile Supplier<List<RecordedFailover>> failovers = List::of;
    private volatile boolean coordinates;
    private volatile Optional<Published> published = Optional.empty();
    private Optional<Built> built = Optional.empty();

    AgentAccess(
            AgentConfig config,
            EventLoop loop,
            Node node,
            StateChanges states,
            SurvivorKnowledge survivor,
            Function<String, Channel> channels,
            Optional<AgentTls> security) {
        this.cluster = config.cluster();
        this.self = config.node();
        this.ownAddress = config.advertisedGrpc().toString();
        this.loop = loop;
        this.seat = node.seat();
        this.neighbours = node.neighbours();
        this.states = states;
        this.channels = channels;
        this.security = security;
        this.survivor = survivor;
        seat.onChange(() -> {
            coordinates = seat.isSeated();
            publishView().ifPresentOrElse(states::poll, states::clear);
        });
    }

    private Optional<ClusterView> publishView() {
        Optional<ClusterView> view = seat.view();
        view.ifPresent(known -> published = Optional.of(new Published(known, loop.instant())));
        return view;
    }

    @Override
    public NodeId self() {
        return self;
    }

    @Override
    public boolean coordinates() {
        return coordinates;
    }

    @Override
    public Optional<Channel> coordinator() {
        return neighbours.coordinator().filter(node -> !node.equals(self)).flatMap(this::agent);
    }

    @Override
    public Optional<Channel> agent(NodeId node) {
        return neighbours
                .address(node)
                .or(() -> Optional.of(ownAddress).filter(_ -> node.equals(self)))
                .filter(_ -> node.equals(self) || !survivor.isLost(node))
                .map(channels);
    }

    @Override
    public Map<NodeId, Channel> peers() {
        Map<NodeId, Channel> peers = new TreeMap<>();
        neighbours.addresses().forEach((node, address) -> {
            if (!node.equals(self)) {
                peers.put(node, channels.apply(address));
            }
        });
        return peers;
    }

    /** Returns the names of the other live agents, without opening channels to them. */
    Set<NodeId> peerNames() {
        Set<NodeId> names = new TreeSet<>(neighbours.addresses().keySet());
        names.remove(self);
        return names;
    }

    @Override
    public CompletionStage<GetStatusResponse> status() {
        return statuses.get();
    }

    @Override
    public CompletionStage<GetStatusResponse> status(Predicate<VmId> isListed) {
        return partialStatuses.next(
                () -> orLastRound(view()).thenApplyAsync(view -> picture(view, isListed), AnswerThreads::start));
    }

    /**
     * Waits for the status; empty unless this node coordinates. In an idle cluster, its ages and measurements may be half
     * a minute old. For one thread.
     */
    Optional<GetStatusResponse> ownStatus() {
        if (!coordinates) {
            return Optional.empty();
        }
        return view().handle((view, resigned) -> Optional.ofNullable(view))
                .toCompletableFuture()
                .join()
                .map(view -> {
                    Built status = built.filter(
                                    last -> view.now().isBefore(last.view.now().plus(IDLE_STATUS_KEPT))
                                            && view.isIdleSince(last.view))
                            .orElseGet(() -> new Built(view, picture(view, vm -> true)));
                    built = Optional.of(status);
                    return status.status;
                });
    }

    private CompletionStage<GetStatusResponse> buildStatus() {
        return orLastRound(view()).thenApplyAsync(view -> picture(view, vm -> true), AnswerThreads::start);
    }

    /** Falls back on the view of this node's last round if the fresh view is late and that round is recent. */
    private CompletableFuture<ClusterView> orLastRound(CompletionStage<ClusterView> fresh) {
        CompletableFuture<ClusterView> view = fresh.toCompletableFuture();
        return published
                .filter(last -> last.at.plus(VIEW_AGE_MAX).isAfter(loop.instant()))
                .map(last -> view.completeOnTimeout(last.view, STATUS_WAIT.toNanos(), TimeUnit.NANOSECONDS))
                .orElse(view);
    }

    /** Takes the source of the history's recent failovers, which needs this object first. */
    void failoversFrom(Supplier<List<RecordedFailover>> source) {
        failovers = source;
    }

    private GetStatusResponse picture(ClusterView view, Predicate<VmId> isListed) {
        GetStatusResponse.Builder status = StatusResponses.of(
                view,
                states::since,
                validations.of(view),
                security.map(AgentTls::expiringCredentials).orElse(List.of()),
                failovers.get(),
                isListed);
        security.ifPresent(tls -> MissedReplacements.correct(status, tls::hasMissedReplacement));
        return status.setCluster(cluster)
                .setCoordinator(self.value())
                .addAllOpenNodes(TlsProbe.openNodes(view))
                .setAnsweredBy(self.value())
                .build();
    }

    /** Builds the answer off the loop, because it is slow for a large cluster and would delay decisions. */
    private <T> CompletionStage<T> here(Function<ClusterView, T> answer) {
        return view().thenApplyAsync(answer, AnswerThreads::start);
    }

    private CompletionStage<ClusterView> view() {
        return loop.ask(() -> seat.view()
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> CompletableFuture.failedFuture(notHere())));
    }

    private static RequestException notHere() {
        return new RequestException(RequestError.of(
                ErrorKind.NO_COORDINATOR,
                "the cluster cannot take requests now",
                "this node does not coordinate",
                "try again in a few seconds",
                "drover status"));
    }

    @Override
    public CompletionStage<GetStatusResponse> lastKnown() {
        return survivor.refresh().thenCompose(_ -> staleStatuses.compute(() -> withoutCoordinator(survivor.why())));
    }

    GetStatusResponse withoutCoordinator(Fault why) {
        return survivor.status(why).setCluster(cluster).build();
    }

    @Override
    public CompletionStage<ClusterView> lastKnownView() {
        return view().exceptionallyCompose(resigned -> survivor.refresh()
                .thenApplyAsync(
                        _ -> survivor.view().orElseThrow(() -> new RequestException(noCoordinator())),
                        AnswerThreads::start));
    }

    @Override
    public RequestError noCoordinator() {
        return Forwarding.refusal(survivor.why());
    }

    @Override
    public CompletionStage<Submitted> submit(Request request) {
        return loop.ask(() -> seat.submit(request).thenApply(answer -> submitted(answer, publishView())));
    }

    @Override
    public CompletionStage<List<CompletableFuture<Submitted>>> submitTogether(List<Request> parts) {
        return loop.ask(() -> {
            List<CompletableFuture<AcceptedRequest>> answers = seat.submitTogether(parts);
            return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                    .handle((_, _) -> {
                        Optional<ClusterView> published = publishView();
                        return answers.stream()
                                .map(answer -> answer.thenApply(done -> submitted(done, published)))
                                .toList();
                    });
        });
    }

    /** Takes a view that was published after the change, because the caller's next status must show that. */
    private static Submitted submitted(AcceptedRequest answer, Optional<ClusterView> published) {
        Optional<Operation> operation = published.flatMap(
                view -> answer.operation().map(id -> view.operations().get(id)));
        return new Submitted(operation.map(OperationCodec::toProto), answer.plan(), answer.effects());
    }

    @Override
    public CompletionStage<Optional<VmStatus>> vm(String name) {
        return here(view -> References.named(view, name)
                .map(vm -> StatusResponses.vm(vm, view).build()));
    }

    @Override
    public CompletionStage<ExplainVmResponse> explain(String name) {
        return here(view -> References.named(view, name)
                .map(vm -> StatusResponses.explanation(vm, view))
                .orElseThrow(() -> new RequestException(References.noSuchVm(view, name))));
    }

    @Override
    public CompletionStage<GetConfigResponse> config() {
        return here(ConfigResponses::of);
    }

    @Override
    public CompletionStage<GetCapacityResponse> capacity() {
        return here(CapacityResponses::of);
    }

    @Override
    public CompletionStage<List<NodeId>> hosts(String name) {
        return here(view -> Discoveries.hosts(view, name));
    }

    @Override
    public CompletionStage<List<Discovery.Copy>> judge(List<FoundVm> found) {
        return here(view -> Discoveries.judged(view, found));
    }

    @Override
    public <T> CompletionStage<T> withView(Function<ClusterView, T> question) {
        return here(question);
    }

    @Override
    public CompletionStage<List<OperationRecord>> operations() {
        return here(view -> view.operations().values().stream()
                .sorted(Comparator.comparing(Operation::createdAt).reversed().thenComparing(Operation::id))
                .map(new OperationResponses(view)::of)
                .toList());
    }

    @Override
    public CompletionStage<Optional<OperationRecord>> operation(OperationId id) {
        return here(view -> Optional.ofNullable(view.operations().get(id)).map(new OperationResponses(view)::of));
    }

    @Override
    public Subscription watch(
            OperationId id, Consumer<WatchOperationResponse> listener, Consumer<Optional<Throwable>> end) {
        OperationFollower follower = new OperationFollower(seat, id, listener, end, notHere());
        loop.execute(follower::start);
        return () -> loop.execute(follower::stop);
    }

    /** See {@link SurvivorKnowledge#passLossesTo}. */
    void passLossesTo(Consumer<LostGuest> log) {
        survivor.passLossesTo(log);
    }
}
