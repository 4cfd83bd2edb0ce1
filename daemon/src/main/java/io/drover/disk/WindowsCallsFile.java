package io.drover.disk;

import io.drover.codec.Enums;
import io.drover.model.OperationId;
import io.drover.model.windows.UnansweredCalls;
import io.drover.model.windows.WindowsOrder;
import io.drover.proto.v1.UnansweredCallsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file {@code windows-calls}, which has a node's {@link UnansweredCalls}. Not thread-safe. */
final class WindowsCallsFile {
    private static final Logger LOG = LoggerFactory.getLogger(WindowsCallsFile.class);

    private final CheckedFile<UnansweredCallsFile> file;

    WindowsCallsFile(Path dataDirectory) {
        file = new CheckedFile<>(dataDirectory.resolve("windows-calls"), UnansweredCallsFile.parser());
    }

    /** Returns no calls if the file is missing or damaged, so that a pause counts as a person's. */
    UnansweredCalls read() {
        try {
            return file.read().map(WindowsCallsFile::fromProto).orElse(UnansweredCalls.NONE);
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("the unanswered calls to the Windows cluster cannot be read: {}", e.getMessage());
            return UnansweredCalls.NONE;
        }
    }

    void write(UnansweredCalls calls) throws IOException {
        UnansweredCallsFile.Builder message = UnansweredCallsFile.newBuilder().setPaused(calls.isPaused());
        calls.orders().forEach(order -> message.addOrders(toProto(order)));
        calls.late().map(WindowsCallsFile::toProto).ifPresent(message::setLate);
        file.write(message.build());
    }

    private static UnansweredCallsFile.Order toProto(WindowsOrder order) {
        UnansweredCallsFile.Order.Builder message = UnansweredCallsFile.Order.newBuilder()
                .setOperation(order.operation().value());
        order.failback().map(Enums.FAILBACK_MODE::toProto).ifPresent(message::setFailback);
        return message.build();
    }

    private static UnansweredCalls fromProto(UnansweredCallsFile message) {
        return new UnansweredCalls(
                message.getOrdersList().stream()
                        .map(WindowsCallsFile::fromProto)
                        .toList(),
                message.getPaused(),
                message.hasLate() ? Optional.of(fromProto(message.getLate())) : Optional.empty());
    }

    private static WindowsOrder fromProto(UnansweredCallsFile.Order message) {
        return new WindowsOrder(
                new OperationId(message.getOperation()), Enums.FAILBACK_MODE.find(message.getFailback()));
    }
}
