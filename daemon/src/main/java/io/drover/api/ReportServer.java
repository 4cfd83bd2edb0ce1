package io.drover.api;

import io.drover.engine.coordinator.NodeOrders;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.report.NodeReport;
import io.drover.model.report.ReceivedReports;
import io.drover.model.settings.FeatureLevel;
import io.drover.proto.v1.ReportRequest;
import io.drover.proto.v1.ReportResponse;
import io.drover.proto.v1.ReportServiceGrpc;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Receives the agents' reports while this node is the coordinator. Thread-safe. */
public final class ReportServer extends ReportServiceGrpc.ReportServiceImplBase {
    private final Receiver receiver;

    public ReportServer(Receiver receiver) {
        this.receiver = receiver;
    }

    /** Reads reports. */
    public interface Receiver {
        /** Handles one report. The stage yields the answer, or empty if this node is not the coordinator. */
        CompletionStage<Optional<Answer>> report(NodeReport report);
    }

    /**
     * The answer to a report.
     *
     * @param epoch the coordinator's epoch
     * @param orders what is asked of the node
     */
    public record Answer(long epoch, NodeOrders orders) {}

    @Override
    public StreamObserver<ReportRequest> report(StreamObserver<ReportResponse> out) {
        return new Incoming((ServerCallStreamObserver<ReportResponse>) out);
    }

    /** Requests the next report once the previous one has been answered and the answer consumed. */
    private final class Incoming implements StreamObserver<ReportRequest> {
        private final ServerCallStreamObserver<ReportResponse> out;
        private final ReceivedReports received = new ReceivedReports();
        private boolean isAnswered = true;
        private boolean ended;

        Incoming(ServerCallStreamObserver<ReportResponse> out) {
            this.out = out;
            out.disableAutoRequest();
            out.setOnReadyHandler(this::takeNext);
        }

        private synchronized void takeNext() {
            if (isAnswered && !ended && out.isReady()) {
                isAnswered = false;
                out.request(1);
            }
        }

        @Override
        public void onNext(ReportRequest request) {
            if (request.getFeatureLevel() < FeatureLevel.NEWEST) {
                // The first release knows no levels, and so joins any cluster.
                fail(RequestError.of(
                        ErrorKind.REFUSED,
                        "the report is not accepted",
                        "this agent is too old for cluster functional level " + FeatureLevel.NEWEST,
                        "install the version that the other nodes run"));
                return;
            }
            NodeReport report;
            try {
                report = received.complete(ReportCodec.partialFromProto(request))
                        .orElseThrow(() -> new IllegalArgumentException("its base is not known"));
            } catch (IllegalArgumentException e) {
                fail(RequestError.of(
                        ErrorKind.USAGE,
                        "the report is not accepted",
                        String.valueOf(e.getMessage()),
                        "run the same version of Drover on all nodes"));
                return;
            }
            receiver.report(report).whenComplete((answer, failure) -> {
                if (failure != null || answer.isEmpty()) {
                    fail(RequestError.of(
                            ErrorKind.NO_COORDINATOR,
                            "the report is not accepted",
                            "this node does not coordinate",
                            "report to the coordinator"));
                } else {
                    send(report, answer.get());
                }
            });
        }

        private synchronized void send(NodeReport report, Answer answer) {
            if (!ended) {
                out.onNext(ReportCodec.toProto(answer.orders())
                        .setSequence(report.sequence())
                        .setKeptIncarnation(report.incarnation())
                        .setEpoch(answer.epoch())
                        .build());
                isAnswered = true;
                takeNext();
            }
        }

        private synchronized void fail(RequestError problem) {
            if (!ended) {
                ended = true;
                out.onError(ProblemTrailer.toStatus(problem));
            }
        }

        @Override
        public synchronized void onError(Throwable failure) {
            ended = true;
        }

        @Override
        public synchronized void onCompleted() {
            if (!ended) {
                ended = true;
                out.onCompleted();
            }
        }
    }
}
