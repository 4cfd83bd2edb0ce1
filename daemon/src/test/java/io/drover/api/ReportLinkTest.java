package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.NodeOrders;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.FeatureLevel;
import io.drover.proto.v1.GuestState;
import io.drover.proto.v1.ReportRequest;
import io.drover.proto.v1.ReportResponse;
import io.drover.proto.v1.ReportServiceGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A node tells by the listener which of its reports was answered, and ignores answers to old ones. */
class ReportLinkTest {
    private static final class Coordinator extends ReportServiceGrpc.ReportServiceImplBase {
        @Override
        public StreamObserver<ReportRequest> report(StreamObserver<ReportResponse> out) {
            return new StreamObserver<>() {
                @Override
                public void onNext(ReportRequest report) {
                    out.onNext(ReportResponse.getDefaultInstance());
                }

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onCompleted() {}
            };
        }
    }

    @Test
    void anAnswerGoesToTheListenerOfTheLatestReport() throws Exception {
        String name = InProcessServerBuilder.generateName();
        Server server = InProcessServerBuilder.forName(name)
                .addService(new Coordinator())
                .build()
                .start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        NodeReport report =
                ReportCodec.fromProto(ReportRequest.newBuilder().setNode("hv1").build());
        BlockingQueue<String> answered = new LinkedBlockingQueue<>();
        try (ReportLink link = new ReportLink(address -> channel)) {
            link.send(name, report, orders -> answered.add("first"));
            assertThat(answered.poll(30, TimeUnit.SECONDS)).isEqualTo("first");

            link.send(name, report, orders -> answered.add("second"));
            assertThat(answered.poll(30, TimeUnit.SECONDS)).isEqualTo("second");
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    @Test
    void aCoordinatorGetsWholeReportsFromPartialOnesAndAnOlderOneGetsNoPartialOne() throws Exception {
        BlockingQueue<NodeReport> heard = new LinkedBlockingQueue<>();
        ReportServer current = new ReportServer(report -> {
            heard.add(report);
            return CompletableFuture.completedStage(Optional.of(new ReportServer.Answer(1, NodeOrders.NONE)));
        });

        assertThat(sendThree(current)).extracting(ReportRequest::getGuestsCount).containsExactly(1, 0, 0);
        assertThat(heard).containsExactly(report(1), report(2), report(3));
        assertThat(sendThree(new Coordinator()))
                .extracting(ReportRequest::getGuestsCount)
                .containsExactly(1, 1, 1);
    }

    /** Returns the messages on the wire. */
    private static List<ReportRequest> sendThree(ReportServiceGrpc.ReportServiceImplBase coordinator) throws Exception {
        List<ReportRequest> wire = new CopyOnWriteArrayList<>();
        String name = InProcessServerBuilder.generateName();
        Server server = InProcessServerBuilder.forName(name)
                .addService(new ReportServiceGrpc.ReportServiceImplBase() {
                    @Override
                    public StreamObserver<ReportRequest> report(StreamObserver<ReportResponse> out) {
                        StreamObserver<ReportRequest> in = coordinator.report(out);
                        return new StreamObserver<>() {
                            @Override
                            public void onNext(ReportRequest report) {
                                wire.add(report);
                                in.onNext(report);
                            }

                            @Override
                            public void onError(Throwable failure) {}

                            @Override
                            public void onCompleted() {}
                        };
                    }
                })
                .build()
                .start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        BlockingQueue<NodeOrders> answers = new LinkedBlockingQueue<>();
        try (ReportLink link = new ReportLink(address -> channel)) {
            for (int sequence = 1; sequence <= 3; sequence++) {
                link.send(name, report(sequence), answers::add);
                assertThat(answers.poll(30, TimeUnit.SECONDS)).isNotNull();
            }
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
        return wire;
    }

    private static NodeReport report(long sequence) {
        ReportRequest.Builder message = ReportRequest.newBuilder()
                .setNode("hv1")
                .setIncarnation(1)
                .setSequence(sequence)
                .setFeatureLevel(FeatureLevel.NEWEST);
        message.addGuestsBuilder().setVm("web").setState(GuestState.GUEST_STATE_RUNNING);
        return ReportCodec.fromProto(message.build());
    }
}
