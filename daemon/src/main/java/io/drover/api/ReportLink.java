package io.drover.api;

import io.drover.engine.coordinator.NodeOrders;
import io.drover.model.report.NodeReport;
import io.drover.model.report.SentReports;
import io.drover.node.port.ReportLine;
import io.drover.proto.v1.ReportRequest;
import io.drover.proto.v1.ReportResponse;
import io.drover.proto.v1.ReportServiceGrpc;
import io.grpc.Channel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * This node's report stream to the coordinator. The next report reopens a broken stream, and each stream begins
 * with a whole report. A report that cannot be sent is dropped, because no later one depends on it. Thread-safe.
 */
public final class ReportLink implements ReportLine, AutoCloseable {
    private final Function<String, Channel> channels;
    private String address = "";
    private @Nullable Stream stream;
    private boolean isClosed;

    public ReportLink(Function<String, Channel> channels) {
        this.channels = channels;
    }

    @Override
    public synchronized void send(String coordinator, NodeReport report, Consumer<NodeOrders> orders) {
        // The node's loop goes on for a moment after its channels are closed.
        if (isClosed) {
            return;
        }
        if (!coordinator.equals(address)) {
            drop();
            address = coordinator;
        }
        // Fetch the channel every time, or a stream waiting to connect would also sit out the reconnect backoff.
        Channel channel = channels.apply(address);
        if (stream == null) {
            stream = new Stream(orders);
            ReportServiceGrpc.newStub(channel).withWaitForReady().report(stream);
        }
        stream.orders = orders;
        stream.send(report);
    }

    private synchronized void ended(Stream which) {
        if (stream == which) {
            stream = null;
        }
    }

    private void drop() {
        if (stream != null) {
            stream.end();
            stream = null;
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        drop();
    }

    private final class Stream implements ClientResponseObserver<ReportRequest, ReportResponse> {
        /** The listener of the latest report. */
        private volatile Consumer<NodeOrders> orders;

        private @Nullable ClientCallStreamObserver<ReportRequest> out;
        private final SentReports sent = new SentReports();
        private @Nullable NodeReport latest;

        Stream(Consumer<NodeOrders> orders) {
            this.orders = orders;
        }

        @Override
        public synchronized void beforeStart(ClientCallStreamObserver<ReportRequest> requestStream) {
            out = requestStream;
            requestStream.setOnReadyHandler(this::flush);
        }

        /** Replaces any unsent report, because only the latest matters. */
        synchronized void send(NodeReport report) {
            latest = report;
            flush();
        }

        private synchronized void flush() {
            if (out != null && latest != null && out.isReady()) {
                out.onNext(ReportCodec.toProto(sent.next(latest)));
                latest = null;
            }
        }

        synchronized void end() {
            if (out != null) {
                out.cancel("the coordinator has changed", null);
            }
        }

        @Override
        public void onNext(ReportResponse response) {
            if (response.getKeptIncarnation() != 0) {
                synchronized (this) {
                    sent.acknowledged(response.getKeptIncarnation(), response.getSequence());
                }
            }
            orders.accept(ReportCodec.fromProto(response));
        }

        @Override
        public void onError(Throwable failure) {
            ended(this);
        }

        @Override
        public void onCompleted() {
            ended(this);
        }
    }
}
