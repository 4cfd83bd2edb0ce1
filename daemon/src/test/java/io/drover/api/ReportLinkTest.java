package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.report.NodeReport;
import io.drover.proto.v1.ReportRequest;
import io.drover.proto.v1.ReportResponse;
import io.drover.proto.v1.ReportServiceGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.BlockingQueue;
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
}
