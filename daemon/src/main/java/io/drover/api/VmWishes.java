package io.drover.api;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.protobuf.Message;
import io.drover.api.ClusterAccess.Submitted;
import io.drover.engine.coordinator.requests.Adoption;
import io.drover.engine.coordinator.requests.AskedVm;
import io.drover.engine.coordinator.requests.Discovery;
import io.drover.engine.coordinator.requests.Intake;
import io.drover.engine.coordinator.requests.References;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.SeveralVms;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.Limits;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.AddVmsRequest;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.MigrateVmRequest;
import io.drover.proto.v1.MigrateVmResponse;
import io.drover.proto.v1.MigrateVmsRequest;
import io.drover.proto.v1.MoveKind;
import io.drover.proto.v1.PlannedMove;
import io.drover.proto.v1.RemoveVmRequest;
import io.drover.proto.v1.RemoveVmsRequest;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.RestartVmRequest;
import io.drover.proto.v1.RestartVmsRequest;
import io.drover.proto.v1.SetVmRequest;
import io.drover.proto.v1.SetVmResponse;
import io.drover.proto.v1.SetVmsRequest;
import io.drover.proto.v1.StartVmRequest;
import io.drover.proto.v1.StartVmsRequest;
import io.drover.proto.v1.StopVmRequest;
import io.drover.proto.v1.StopVmsRequest;
import io.drover.proto.v1.VmResult;
import io.drover.proto.v1.VmResults;
import io.drover.proto.v1.VmStatus;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Serves the requests about several VMs, on the coordinator. Each goes on without its caller. Thread-safe. */
final class VmWishes {
    private static final int KEPT_MAX = 32;

    private final ClusterAccess cluster;
    private final VmDiscovery discovery;
    private final Cache<HashCode, WishProgress> wishes = CacheBuilder.newBuilder()
            .expireAfterAccess(FirstAnswers.KEPT)
            .maximumSize(KEPT_MAX)
            .build();

    /** The wishes that broke off, as when a commit had no answer. Their retries begin anew. */
    private final Cache<HashCode, Boolean> broken = CacheBuilder.newBuilder()
            .expireAfterWrite(FirstAnswers.KEPT)
            .maximumSize(KEPT_MAX)
            .build();

    VmWishes(ClusterAccess cluster, VmDiscovery discovery) {
        this.cluster = cluster;
        this.discovery = discovery;
    }

    CompletionStage<VmResults> set(SetVmsRequest wish) {
        return serve(
                wish,
                ClusterServiceGrpc.getSetVmMethod(),
                wish.getVmsList(),
                wish.getSkip(),
                run -> forEach(
                        run,
                        ClusterServiceGrpc.getSetVmMethod(),
                        at -> SetVmRequest.newBuilder()
                                .setVm(wish.getVms(at))
                                .putAllValues(wish.getValuesMap())
                                .build(),
                        at -> (done, view) -> {
                            SetVmResponse.Builder answer =
                                    SetVmResponse.newBuilder().addAllEffects(done.effects());
                            statusOf(wish.getVms(at), view).ifPresent(answer::setVm);
                            return VmResult.newBuilder().setChanged(answer);
                        }));
    }

    CompletionStage<VmResults> remove(RemoveVmsRequest wish) {
        return plain(
                wish,
                ClusterServiceGrpc.getRemoveVmMethod(),
                wish.getVmsList(),
                wish.getSkip(),
                vm -> RemoveVmRequest.newBuilder().setVm(vm).build(),
                VmResult.Builder::setRemoved);
    }

    CompletionStage<VmResults> start(StartVmsRequest wish) {
        return plain(
                wish,
                ClusterServiceGrpc.getStartVmMethod(),
                wish.getVmsList(),
                wish.getSkip(),
                vm -> StartVmRequest.newBuilder().setVm(vm).build(),
                VmResult.Builder::setStarted);
    }

    CompletionStage<VmResults> stop(StopVmsRequest wish) {
        return plain(
                wish,
                ClusterServiceGrpc.getStopVmMethod(),
                wish.getVmsList(),
                wish.getSkip(),
                vm -> StopVmRequest.newBuilder()
                        .setVm(vm)
                        .setTurnOff(wish.getTurnOff())
                        .build(),
                VmResult.Builder::setStopped);
    }

    CompletionStage<VmResults> restart(RestartVmsRequest wish) {
        return plain(
                wish,
                ClusterServiceGrpc.getRestartVmMethod(),
                wish.getVmsList(),
                wish.getSkip(),
                vm -> RestartVmRequest.newBuilder().setVm(vm).build(),
                VmResult.Builder::setRestarted);
    }

    CompletionStage<VmResults> add(AddVmsRequest wish) {
        List<String> names =
                wish.getVmsList().stream().map(vm -> vm.getSpec().getName()).toList();
        return serve(wish, ClusterServiceGrpc.getAddVmMethod(), names, wish.getSkip(), run -> {
            Supplier<Discovery> found = Suppliers.memoize(() -> AnswerThreads.await(discovery.discover("")));
            run.positions().forEach(at -> run.attempt(at, () -> planAddition(run, at, wish.getVms(at), found)));
            run.decide();
        });
    }

    private void planAddition(WishRun run, int position, AddVmRequest given, Supplier<Discovery> found) {
        AddVmRequest request =
                given.toBuilder().setContext(run.contextOf(position)).build();
        AskedVm asked = AdoptionCodec.fromProto(request);
        Adoption.Outcome outcome = asked.needsDiscovery() ? Adoption.of(asked, found.get()) : Adoption.asAsked(asked);
        if (outcome instanceof Adoption.Refused refused) {
            throw new RequestException(refused.error());
        } else if (outcome instanceof Adoption.Add add) {
            run.plan(position, add.request(), (_, view) -> {
                AddVmResponse.Builder answer = AddVmResponse.newBuilder().addAllNotes(add.notes());
                statusOf(add.request().spec().id().value(), view).ifPresent(answer::setVm);
                return VmResult.newBuilder().setAdded(answer);
            });
        } else {
            // Windows gives up one role at a time.
            run.put(
                    position,
                    VmResult.newBuilder()
                            .setAdded(AnswerThreads.await(new VmAdoption(cluster, discovery).add(request))));
        }
    }

    /** Plans all moves together. Each then goes to its planned host, with the checks of a single move. */
    CompletionStage<VmResults> migrate(MigrateVmsRequest wish) {
        return serve(wish, ClusterServiceGrpc.getMigrateVmMethod(), wish.getVmsList(), wish.getSkip(), run -> {
            Map<Integer, MigrateVmRequest> moves = new LinkedHashMap<>();
            List<Request> questions = new ArrayList<>();
            run.positions()
                    .forEach(at -> run.attempt(at, () -> {
                        MigrateVmRequest move = wish.getMove().toBuilder()
                                .setVm(wish.getVms(at))
                                .setContext(run.contextOf(at))
                                .build();
                        questions.add(RequestCodec.read(
                                ClusterServiceGrpc.getMigrateVmMethod(),
                                RequestContexts.with(move, ConfirmedPreviews.asPreview(move.getContext()))));
                        moves.put(at, move);
                    }));
            Iterator<Verdict> planned =
                    SeveralVms.preview(run.view(), questions).iterator();
            moves.forEach((at, move) -> {
                Verdict verdict = planned.next();
                run.attempt(at, () -> run.put(at, VmResult.newBuilder().setMigrated(migrate(move, verdict))));
            });
        });
    }

    private MigrateVmResponse migrate(MigrateVmRequest move, Verdict planned) {
        Optional<PlannedMove> first = planned instanceof Verdict.Planned plan
                ? RequestCodec.toProto(plan.plan()).getMovesList().stream().findFirst()
                : Optional.empty();
        if (move.getContext().getDryRun() && first.isEmpty() && !move.getAutomatic()) {
            // Asked alone, the VM might find the room that an earlier one takes.
            Submitted blocked = WishRun.answerOf(planned).join();
            return VmMoves.answer(blocked);
        }
        MigrateVmRequest.Builder pinned = move.toBuilder();
        if (move.getTarget().isEmpty()
                && first.isPresent()
                && !first.get().getTarget().equals(first.get().getSource())) {
            // Without a kind, a named host that has the VM's replica would mean a planned failover.
            pinned.setTarget(first.get().getTarget())
                    .setKind(
                            move.getKind() == MoveKind.MOVE_KIND_UNSPECIFIED
                                    ? MoveKind.MOVE_KIND_LIVE
                                    : move.getKind());
        }
        return AnswerThreads.await(new VmMoves(cluster).migrate(pinned.build()));
    }

    private static Optional<VmStatus> statusOf(String name, ClusterView view) {
        return References.named(view, name)
                .map(vm -> StatusResponses.vm(vm, view).build());
    }

    /** Serves a wish whose parts need nothing but the coordinator's answer. */
    private <Q, R extends Message> CompletionStage<VmResults> plain(
            Message wish,
            MethodDescriptor<Q, R> single,
            List<String> vms,
            int skip,
            Function<String, Q> request,
            BiFunction<VmResult.Builder, R, VmResult.Builder> result) {
        return serve(
                wish,
                single,
                vms,
                skip,
                run -> forEach(
                        run,
                        single,
                        at -> request.apply(vms.get(at)),
                        _ -> (done, _) -> result.apply(VmResult.newBuilder(), ChangeResponses.of(single, done))));
    }

    private static <Q> void forEach(
            WishRun run, MethodDescriptor<Q, ?> single, IntFunction<Q> request, IntFunction<WishRun.Answer> answer) {
        for (int at : run.positions()) {
            run.attempt(
                    at,
                    () -> run.plan(
                            at,
                            RequestCodec.read(single, RequestContexts.with(request.apply(at), run.contextOf(at))),
                            answer.apply(at)));
        }
        run.decide();
    }

    /** Begins a wish unless this is a later try, and answers with the results so far. */
    private CompletionStage<VmResults> serve(
            Message wish, MethodDescriptor<?, ?> single, List<String> vms, int skip, Consumer<WishRun> work) {
        RequestContext context = RequestContexts.of(wish);
        requireValid(context, vms, skip);
        HashCode identity = RequestContexts.identity(wish);
        WishProgress fresh = new WishProgress(vms, skip);
        WishProgress known = wishes.asMap().putIfAbsent(identity, fresh);
        if (known != null) {
            return known.from(skip);
        }
        boolean hasBroken = broken.getIfPresent(identity) != null;
        Thread.ofVirtual().name("drover-wish").start(() -> {
            try {
                if (!context.getDryRun() && !context.getConfirmedPreview().isEmpty() && !hasBegun(context, skip)) {
                    WishProgress now = new WishProgress(vms, 0);
                    work.accept(new WishRun(cluster, single, ConfirmedPreviews.asPreview(context), now, hasBroken));
                    ConfirmedPreviews.require(context, now.digest());
                }
                work.accept(new WishRun(cluster, single, context, fresh, hasBroken));
                fresh.end(context.getDryRun());
            } catch (RuntimeException e) {
                if (FirstAnswers.refusalOf(e).isEmpty()) {
                    broken.put(identity, true);
                    wishes.invalidate(identity);
                }
                fresh.fail(e);
            }
        });
        return fresh.from(skip);
    }

    /** Returns whether an earlier try has passed the check of the preview, and so may have outdated that preview. */
    private boolean hasBegun(RequestContext context, int skip) {
        return skip > 0 || AnswerThreads.await(cluster.withView(view -> Intake.hasBegun(view, context.getRequestId())));
    }

    private static void requireValid(RequestContext context, List<String> vms, int skip) {
        var _ = RequestCodec.context(context);
        Optional<String> mistake = context.getRequestId().isEmpty()
                ? Optional.of("request ID: none (expected: one by which to ask for the further results)")
                : vms.isEmpty() || vms.size() > Limits.VMS
                        ? Optional.of("VMs: " + vms.size() + " (expected: 1 to " + Limits.VMS + ")")
                        : Optional.of("skip: " + Integer.toUnsignedString(skip)
                                        + " (expected: less than the number of VMs)")
                                .filter(_ -> skip < 0 || skip >= vms.size());
        if (mistake.isPresent()) {
            throw new RequestException(RequestError.of(ErrorKind.USAGE, "the request is not accepted", mistake.get()));
        }
    }
}
