package io.drover.transport;

import io.drover.codec.StorageCodec;
import io.drover.coordination.RecordKey;
import io.drover.coordination.Versioned;
import io.drover.engine.migration.MigrationOffer;
import io.drover.hypervisor.Counterpart;
import io.drover.hypervisor.FileMoveChecks.Part;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.MoveFindings;
import io.drover.hypervisor.Reception;
import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.Failures;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.CheckGuestRequest;
import io.drover.proto.v1.CheckGuestResponse;
import io.drover.proto.v1.CheckMigrationRequest;
import io.drover.proto.v1.CheckMigrationResponse;
import io.drover.proto.v1.CheckReceptionRequest;
import io.drover.proto.v1.CheckReceptionResponse;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Dry-runs a move. The source asks the target, as it would with an offer, and then its own hypervisor. Nothing is
 * admitted, reserved or stored. Thread-safe.
 */
final class MoveChecks {
    /** The limit on concurrent checks in both roles. Each occupies a worker for seconds. */
    static final int AT_A_TIME = 6;

    private static final Duration LONGEST = Duration.ofSeconds(15);

    /** The part of a caller's deadline reserved for the response. */
    private static final Duration WAY_BACK = Duration.ofSeconds(1);

    private final MovePlace place;
    private final TargetInquiries inquiries;
    private final Semaphore free = new Semaphore(AT_A_TIME);

    MoveChecks(MovePlace place, TargetInquiries inquiries) {
        this.place = place;
        this.inquiries = inquiries;
    }

    void checkMigration(CheckMigrationRequest request, StreamObserver<CheckMigrationResponse> out) {
        var end = MonotonicClock.SYSTEM.in(timeLeft());
        answer(out, () -> {
            TargetInquiries.Question question = new TargetInquiries.Question(
                    new VmId(request.getVm()),
                    new NodeId(request.getTarget()),
                    StorageCodec.fromProto(request.getStorage()),
                    TargetInquiries.Step.NONE,
                    end);
            return place.records()
                    .read(RecordKey.of(question.vm()))
                    .thenApplyAsync(found -> objections(question, found), place.worker())
                    .thenApply(found -> CheckMigrationResponse.newBuilder()
                            .addAllObjections(ObjectionCodec.toWire(question.vm(), self(), question.target(), found))
                            .build());
        });
    }

    private static Duration timeLeft() {
        Deadline deadline = Context.current().getDeadline();
        Duration left = deadline == null
                ? LONGEST
                : Duration.ofNanos(deadline.timeRemaining(TimeUnit.NANOSECONDS)).minus(WAY_BACK);
        return TimeOrder.shorter(left, LONGEST);
    }

    private List<Finding<String>> objections(TargetInquiries.Question question, Optional<Versioned<VmRecord>> found) {
        if (found.isEmpty()) {
            return List.of(Finding.defeating(
                    "NOT_FOUND", "the record of VM '" + question.vm() + "' does not exist", "drover vm list"));
        }
        VmSpec vm = found.get().value().spec();
        if (question.target().equals(self())) {
            return asked(vm, Optional.empty(), question);
        }
        Reception there = inquiries.reception(vm, question);
        List<Finding<String>> here = there.endpoint().isEmpty() ? List.of() : asked(vm, Optional.of(there), question);
        return together(here, there.objections());
    }

    /** Returns the objections of this node's hypervisor, which consults the target's where it can. */
    private List<Finding<String>> asked(VmSpec vm, Optional<Reception> target, TargetInquiries.Question question) {
        List<Finding<String>> there = new ArrayList<>();
        Counterpart counterpart = guest -> {
            List<Finding<String>> found = said(question.target(), inquiries.compared(question, guest));
            there.addAll(found);
            return found;
        };
        try {
            LiveMigration migration = place.hypervisor().migration();
            Part part = target.isEmpty() ? Part.BOTH : Part.SOURCE;
            List<Finding<String>> own = place.files().objections(vm.id(), question.plan(), part);
            return Stream.concat(
                            own.stream(),
                            migration.check(vm, target, question.plan(), counterpart, question.left()).stream())
                    .map(each -> there.contains(each) ? each : said(self(), each))
                    .toList();
        } catch (HypervisorException e) {
            return List.of(silent(e));
        }
    }

    void checkReception(CheckReceptionRequest request, StreamObserver<CheckReceptionResponse> out) {
        answer(out, () -> {
            MigrationOffer offer = OfferCodec.fromWire(request.getOffer());
            StoragePlan plan = StorageCodec.fromProto(request.getStorage());
            return CompletableFuture.supplyAsync(() -> examined(offer, plan, request), place.worker())
                    .thenCompose(stage -> stage)
                    .thenApply(ObjectionCodec::toWire);
        });
    }

    private CompletionStage<Reception> examined(MigrationOffer offer, StoragePlan plan, CheckReceptionRequest request) {
        try {
            makeReady(offer.spec(), request);
        } catch (HypervisorException e) {
            Finding<String> why =
                    Finding.defeating(MoveFindings.NOT_KNOWN, self() + ": " + MigrationClient.textOf(e), e.remedy());
            return CompletableFuture.completedFuture(new Reception("", "", List.of(), List.of(why)));
        }
        try {
            Reception host = place.hypervisor().migration().examine(offer.spec(), plan);
            List<Finding<String>> found =
                    new ArrayList<>(place.files().objections(offer.spec().id(), plan, Part.TARGET));
            found.addAll(host.objections());
            return place.node()
                    .examine(offer, plan)
                    .thenApply(refusals ->
                            refusals.stream().map(ObjectionCodec::of).toList())
                    .thenApply(own -> new Reception(
                            host.endpoint(), host.processors(), host.networks(), together(own, said(self(), found))))
                    .exceptionally(failure -> nothingKnown(Failures.cause(failure)));
        } catch (HypervisorException e) {
            return CompletableFuture.completedFuture(nothingKnown(e));
        }
    }

    /** Prepares the hypervisor for a VM that is about to arrive. Other requests change nothing. */
    private void makeReady(VmSpec vm, CheckReceptionRequest request) {
        LiveMigration migration = place.hypervisor().migration();
        if (request.getRegistration()) {
            migration.expect(vm);
        } else if (request.getPrepared()) {
            migration.fit(vm);
        }
    }

    void checkGuest(CheckGuestRequest request, StreamObserver<CheckGuestResponse> out) {
        answer(out, () -> {
            int size = request.getGuest().size();
            if (size == 0 || size > Counterpart.BYTES_MAX) {
                throw new IllegalArgumentException("the compatibility information of VM '" + request.getVm() + "' has "
                        + size + " bytes (expected: from 1 to " + Counterpart.BYTES_MAX + ")");
            }
            byte[] guest = request.getGuest().toByteArray();
            return CompletableFuture.supplyAsync(
                            () -> place.hypervisor().migration().compare(guest), place.worker())
                    .thenApply(ObjectionCodec::toWire);
        });
    }

    private Reception nothingKnown(Throwable failure) {
        return new Reception("", "", List.of(), List.of(silent(failure)));
    }

    private Finding<String> silent(Throwable failure) {
        return MoveFindings.notKnown(
                "the hypervisor of node " + self() + " does not say: " + MigrationClient.textOf(failure),
                failure instanceof HypervisorException known ? known.remedy() : "");
    }

    /** Prefixes objections with the node whose hypervisor raised them. */
    private static List<Finding<String>> said(NodeId by, List<Finding<String>> objections) {
        return objections.stream().map(each -> said(by, each)).toList();
    }

    private static Finding<String> said(NodeId by, Finding<String> objection) {
        return objection.withText(by + ": " + objection.text());
    }

    /** Merges two lists of objections, dropping problems from the second that the first already names. */
    private static List<Finding<String>> together(List<Finding<String>> first, List<Finding<String>> second) {
        List<Finding<String>> all = new ArrayList<>(first);
        second.stream()
                .filter(each -> each.kind().equals(MoveFindings.NOT_KNOWN)
                        || first.stream().noneMatch(told -> told.kind().equals(each.kind())))
                .forEach(all::add);
        return List.copyOf(all);
    }

    private <T> void answer(StreamObserver<T> out, Supplier<CompletionStage<T>> work) {
        if (!free.tryAcquire()) {
            out.onError(Status.RESOURCE_EXHAUSTED
                    .withDescription("node " + self() + " is already running " + AT_A_TIME + " compatibility checks")
                    .asRuntimeException());
            return;
        }
        CompletionStage<T> stage;
        try {
            stage = work.get();
        } catch (IllegalArgumentException | RejectedExecutionException e) {
            stage = CompletableFuture.failedFuture(e);
        }
        stage.whenComplete((answer, failure) -> {
            free.release();
            if (failure == null) {
                out.onNext(answer);
                out.onCompleted();
            } else {
                out.onError(status(failure).asRuntimeException());
            }
        });
    }

    private static Status status(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        Status status = cause instanceof IllegalArgumentException ? Status.INVALID_ARGUMENT : Status.UNAVAILABLE;
        return status.withDescription(MigrationClient.textOf(cause));
    }

    private NodeId self() {
        return place.node().self();
    }
}
