package io.drover.runtime.testfailover;

import io.drover.hyperv.testfailover.HostResult;
import io.drover.hyperv.testfailover.HostTestFailovers;
import io.drover.hyperv.testfailover.PauseTimes;
import io.drover.hyperv.testfailover.ReplicaEndpoint;
import io.drover.hyperv.testfailover.ScratchAct;
import io.drover.hyperv.testfailover.TestFailoverFailure;
import io.drover.hyperv.testfailover.TestFailoverHost;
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
import io.drover.proto.v1.ListRehearsalsResponse;
import io.drover.proto.v1.RehearsalOutcome;
import io.drover.proto.v1.ScratchAck;
import io.drover.proto.v1.ScratchActRequest;
import io.drover.proto.v1.ScratchActResponse;
import io.drover.proto.v1.ScratchDigests;
import io.drover.proto.v1.ScratchPortrait;
import io.drover.proto.v1.ScratchServiceGrpc;
import io.drover.proto.v1.ScratchVm;
import io.drover.proto.v1.TimePauseRequest;
import io.drover.proto.v1.TimePauseResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves this host's part in test failovers to the agent that leads one. Thread-safe. */
public final class ScratchServer extends ScratchServiceGrpc.ScratchServiceImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(ScratchServer.class);

    private final Optional<HostTestFailovers> host;
    private final Executor workers;

    /** @param host empty unless this node runs VMs on Hyper-V */
    public ScratchServer(Optional<HostTestFailovers> host, Executor workers) {
        this.host = host;
        this.workers = workers;
    }

    @Override
    public void examine(ExamineHostRequest request, StreamObserver<ExamineHostResponse> out) {
        answer(out, own -> {
            TestFailoverHost.Readiness found = own.examine(request.getFolder(), request.getRestartsService());
            return ExamineHostResponse.newBuilder()
                    .setFolder(found.folder())
                    .setBuild(found.build())
                    .setHandleObstacle(found.handleObstacle())
                    .addAllGuardians(found.guardians())
                    .setKnown(TestFailoverCodec.toProto(found.known()))
                    .build();
        });
    }

    @Override
    public void begin(BeginRehearsalRequest request, StreamObserver<ScratchAck> out) {
        acknowledge(out, own -> {
            if (request.getLocal()) {
                own.beginLocally(request.getTag());
            } else {
                own.begin(request.getTag(), request.getFolder());
            }
        });
    }

    @Override
    public void examineReplicaServer(
            ExamineReplicaServerRequest request, StreamObserver<ExamineReplicaServerResponse> out) {
        answer(out, own -> {
            ReplicaEndpoint found = own.examineReplicaServer();
            return ExamineReplicaServerResponse.newBuilder()
                    .setComputer(found.computer())
                    .setKerberosPort(found.kerberosPort())
                    .setCertificatePort(found.certificatePort())
                    .build();
        });
    }

    @Override
    public void keepPlannedFailoverResult(KeepPlannedFailoverResultRequest request, StreamObserver<ScratchAck> out) {
        acknowledge(out, own -> own.keepPlannedFailoverResult(request.getPassed()));
    }

    @Override
    public void continue_(ContinueRehearsalRequest request, StreamObserver<ScratchAck> out) {
        acknowledge(out, own -> own.hear(request.getTag()));
    }

    @Override
    public void act(ScratchActRequest request, StreamObserver<ScratchActResponse> out) {
        answer(out, own -> {
            TestFailoverHost.Answer answer = own.act(
                    ScratchAct.valueOf(request.getAct()),
                    TestFailoverCodec.fromProto(request.getVm()),
                    request.getArgument());
            return ScratchActResponse.newBuilder()
                    .setVm(TestFailoverCodec.toProto(answer.vm()))
                    .setText(answer.text())
                    .setTook(Times.toProto(answer.took()))
                    .build();
        });
    }

    @Override
    public void timePause(TimePauseRequest request, StreamObserver<TimePauseResponse> out) {
        answer(out, own -> {
            PauseTimes times = own.timePause(request.getVmsList().stream()
                    .map(TestFailoverCodec::fromProto)
                    .toList());
            return TimePauseResponse.newBuilder()
                    .setPause(Times.toProto(times.pause()))
                    .setReads(Times.toProto(times.reads()))
                    .setOtherVms(times.otherVms())
                    .build();
        });
    }

    @Override
    public void describe(ScratchVm request, StreamObserver<ScratchPortrait> out) {
        answer(out, own -> {
            TestFailoverHost.Portrait found = own.describe(TestFailoverCodec.fromProto(request));
            return ScratchPortrait.newBuilder()
                    .addAllDisks(found.disks())
                    .addAllDiskFiles(found.diskFiles())
                    .addAllGuardians(found.guardians())
                    .addAllCheckpoints(found.checkpoints())
                    .setReferencePoints(found.referencePoints())
                    .build();
        });
    }

    @Override
    public void digest(ScratchVm request, StreamObserver<ScratchDigests> out) {
        answer(
                out,
                own -> ScratchDigests.newBuilder()
                        .putAllByFile(own.digests(TestFailoverCodec.fromProto(request)))
                        .build());
    }

    @Override
    public void end(EndRehearsalRequest request, StreamObserver<ScratchAck> out) {
        Optional<HostResult> result =
                request.hasResult() ? Optional.of(TestFailoverCodec.fromProto(request.getResult())) : Optional.empty();
        acknowledge(out, own -> own.end(request.getTag(), result));
    }

    @Override
    public void getResults(ListRehearsalsRequest request, StreamObserver<ListRehearsalsResponse> out) {
        ListRehearsalsResponse.Builder answer = ListRehearsalsResponse.newBuilder();
        host.ifPresent(own -> {
            own.results().forEach(result -> answer.addResults(TestFailoverCodec.toProto(own.name(), result)));
            if (answer.getResultsCount() == 0) {
                answer.addResultsBuilder().setNode(own.name()).setOutcome(RehearsalOutcome.REHEARSAL_OUTCOME_NEVER);
            }
        });
        out.onNext(answer.build());
        out.onCompleted();
    }

    private void acknowledge(StreamObserver<ScratchAck> out, Consumer<HostTestFailovers> call) {
        answer(out, own -> {
            call.accept(own);
            return ScratchAck.getDefaultInstance();
        });
    }

    private <R> void answer(StreamObserver<R> out, Function<HostTestFailovers, R> call) {
        workers.execute(() -> {
            try {
                out.onNext(call.apply(host.orElseThrow(() -> new TestFailoverFailure(
                        TestFailoverFailure.Blame.CIRCUMSTANCES,
                        "it is not a Hyper-V host, and test failovers apply only to Hyper-V"))));
                out.onCompleted();
            } catch (TestFailoverFailure e) {
                out.onError(TestFailoverCodec.toStatus(e).asException());
            } catch (RuntimeException e) {
                LOG.warn("a request of a test failover has failed", e);
                out.onError(
                        Status.FAILED_PRECONDITION.withDescription(e.toString()).asException());
            }
        });
    }
}
