package io.drover.runtime.testfailover;

import io.drover.engine.placement.Repair.Answer;
import io.drover.hyperv.testfailover.HostResult;
import io.drover.hyperv.testfailover.PauseTimes;
import io.drover.hyperv.testfailover.PlannedFailoverHost;
import io.drover.hyperv.testfailover.ReplicaEndpoint;
import io.drover.hyperv.testfailover.Scratch;
import io.drover.hyperv.testfailover.ScratchAct;
import io.drover.hyperv.testfailover.TestFailoverHost.Portrait;
import io.drover.hyperv.testfailover.TestFailoverHost.Readiness;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.BeginRehearsalRequest;
import io.drover.proto.v1.ContinueRehearsalRequest;
import io.drover.proto.v1.EndRehearsalRequest;
import io.drover.proto.v1.ExamineHostRequest;
import io.drover.proto.v1.ExamineHostResponse;
import io.drover.proto.v1.ExamineReplicaServerRequest;
import io.drover.proto.v1.ExamineReplicaServerResponse;
import io.drover.proto.v1.KeepPlannedFailoverResultRequest;
import io.drover.proto.v1.ListRehearsalsRequest;
import io.drover.proto.v1.RehearsalResult;
import io.drover.proto.v1.ScratchActRequest;
import io.drover.proto.v1.ScratchActResponse;
import io.drover.proto.v1.ScratchPortrait;
import io.drover.proto.v1.ScratchServiceGrpc;
import io.drover.proto.v1.ScratchServiceGrpc.ScratchServiceBlockingStub;
import io.drover.proto.v1.TimePauseRequest;
import io.drover.proto.v1.TimePauseResponse;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A host of a test failover, reached through its agent. Thread-safe. */
record RemoteTestFailoverHost(String name, Channel channel) implements PlannedFailoverHost {
    /** Two of these fit into the time that the command waits for a plan. */
    private static final Duration QUESTION = Duration.ofSeconds(10);

    /** Longer than the limits of all calls that one act makes to Hyper-V. */
    private static final Duration ACT = Duration.ofMinutes(15);

    private static final Duration SHORT = Duration.ofSeconds(2);

    private <T> T call(Duration limit, Function<ScratchServiceBlockingStub, T> call) {
        try {
            return call.apply(ScratchServiceGrpc.newBlockingStub(channel).withDeadlineAfter(limit));
        } catch (StatusRuntimeException e) {
            throw TestFailoverCodec.fromStatus(name, e.getStatus());
        }
    }

    @Override
    public Readiness examine(String folder, boolean restartsService) {
        ExamineHostResponse answer = call(
                QUESTION,
                stub -> stub.examine(ExamineHostRequest.newBuilder()
                        .setFolder(folder)
                        .setRestartsService(restartsService)
                        .build()));
        return new Readiness(
                answer.getFolder(),
                answer.getBuild(),
                answer.getGuardiansList(),
                TestFailoverCodec.fromProto(answer.getKnown()),
                answer.getHandleObstacle());
    }

    @Override
    public void begin(String tag, String folder) {
        var _ = call(
                ACT,
                stub -> stub.begin(BeginRehearsalRequest.newBuilder()
                        .setTag(tag)
                        .setFolder(folder)
                        .build()));
    }

    @Override
    public ReplicaEndpoint examineReplicaServer() {
        ExamineReplicaServerResponse answer =
                call(QUESTION, stub -> stub.examineReplicaServer(ExamineReplicaServerRequest.getDefaultInstance()));
        return new ReplicaEndpoint(answer.getComputer(), answer.getKerberosPort(), answer.getCertificatePort());
    }

    @Override
    public void beginLocally(String tag) {
        var _ = call(
                ACT,
                stub -> stub.begin(BeginRehearsalRequest.newBuilder()
                        .setTag(tag)
                        .setLocal(true)
                        .build()));
    }

    @Override
    public void keepPlannedFailoverResult(boolean hasPassed) {
        var _ = call(
                QUESTION,
                stub -> stub.keepPlannedFailoverResult(KeepPlannedFailoverResultRequest.newBuilder()
                        .setPassed(hasPassed)
                        .build()));
    }

    /** Tells the agent that the test failover goes on. If it is away, the next act finds out. */
    void goOn(String tag) {
        var _ = ScratchServiceGrpc.newFutureStub(channel)
                .withDeadlineAfter(QUESTION)
                .continue_(ContinueRehearsalRequest.newBuilder().setTag(tag).build());
    }

    @Override
    public Answer act(ScratchAct act, Scratch vm, String argument) {
        ScratchActResponse answer = call(
                ACT,
                stub -> stub.act(ScratchActRequest.newBuilder()
                        .setAct(act.name())
                        .setVm(TestFailoverCodec.toProto(vm))
                        .setArgument(argument)
                        .build()));
        return new Answer(
                TestFailoverCodec.fromProto(answer.getVm()), answer.getText(), Times.fromProto(answer.getTook()));
    }

    @Override
    public PauseTimes timePause(List<Scratch> vms) {
        TimePauseRequest.Builder request = TimePauseRequest.newBuilder();
        vms.forEach(vm -> request.addVms(TestFailoverCodec.toProto(vm)));
        TimePauseResponse answer = call(ACT, stub -> stub.timePause(request.build()));
        return new PauseTimes(
                vms.size(),
                Times.fromProto(answer.getPause()),
                Times.fromProto(answer.getReads()),
                answer.getOtherVms());
    }

    @Override
    public Portrait describe(Scratch vm) {
        ScratchPortrait answer = call(ACT, stub -> stub.describe(TestFailoverCodec.toProto(vm)));
        return new Portrait(
                answer.getDisksList(),
                answer.getDiskFilesList(),
                answer.getGuardiansList(),
                answer.getCheckpointsList(),
                answer.getReferencePoints());
    }

    @Override
    public Map<String, String> digests(Scratch vm) {
        return call(ACT, stub -> stub.digest(TestFailoverCodec.toProto(vm))).getByFileMap();
    }

    @Override
    public void end(String tag, Optional<HostResult> result) {
        EndRehearsalRequest.Builder request = EndRehearsalRequest.newBuilder().setTag(tag);
        result.ifPresent(found -> request.setResult(TestFailoverCodec.toProto(name, found)));
        var _ = call(ACT, stub -> stub.end(request.build()));
    }

    List<RehearsalResult> results() {
        return call(SHORT, stub -> stub.getResults(ListRehearsalsRequest.getDefaultInstance()))
                .getResultsList();
    }
}
