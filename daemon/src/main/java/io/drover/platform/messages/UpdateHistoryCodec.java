package io.drover.platform.messages;

import io.drover.model.NodeId;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateHistory;
import io.drover.proto.v1.HostUpdateRecord;
import io.drover.proto.v1.MissedUpdate;
import io.drover.proto.v1.UpdateHistoryRecord;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Converts the hosts' update history to and from protobuf. */
public final class UpdateHistoryCodec {
    private UpdateHistoryCodec() {}

    public static UpdateHistoryRecord toProto(UpdateHistory history) {
        UpdateHistoryRecord.Builder message = UpdateHistoryRecord.newBuilder();
        history.hosts().forEach((host, entry) -> message.addHosts(toProto(host, entry)));
        history.windowsCheckedAt().map(Times::toProto).ifPresent(message::setWindowsCheckedAt);
        return message.build();
    }

    public static HostUpdateRecord toProto(NodeId host, UpdateHistory.Entry entry) {
        HostUpdateRecord.Builder message = HostUpdateRecord.newBuilder()
                .setNode(host.value())
                .setUnproven(entry.unproven().isPresent());
        entry.updatedAt().map(Times::toProto).ifPresent(message::setUpdatedAt);
        entry.missed()
                .ifPresent(miss -> message.getMissedBuilder()
                        .setAt(Times.toProto(miss.at()))
                        .setWhy(miss.why())
                        .setDismissed(miss.isDismissed())
                        .setInstalled(entry.turn().flatMap(TurnReport::failure).isPresent()));
        entry.turn().map(TurnReportCodec::toProto).ifPresent(message::setTurn);
        entry.earlierTurns().forEach(turn -> message.addEarlierTurns(TurnReportCodec.toProto(turn)));
        return message.build();
    }

    /**
     * Reads a history.
     *
     * @throws IllegalArgumentException if a node's name is invalid
     */
    public static UpdateHistory fromProto(UpdateHistoryRecord message) {
        Map<NodeId, UpdateHistory.Entry> hosts = new HashMap<>();
        message.getHostsList().forEach(host -> hosts.put(new NodeId(host.getNode()), fromProto(host)));
        return new UpdateHistory(
                hosts,
                message.hasWindowsCheckedAt()
                        ? Optional.of(Times.fromProto(message.getWindowsCheckedAt()))
                        : Optional.empty());
    }

    private static UpdateHistory.Entry fromProto(HostUpdateRecord message) {
        return new UpdateHistory.Entry(
                message.hasUpdatedAt() ? Optional.of(Times.fromProto(message.getUpdatedAt())) : Optional.empty(),
                message.hasMissed() ? Optional.of(fromProto(message.getMissed())) : Optional.empty(),
                turn(message),
                message.getEarlierTurnsList().stream()
                        .map(TurnReportCodec::fromProto)
                        .toList());
    }

    /** Releases up to 0.8 have stored a host's failure only with its missed update, and those up to 0.7 no turn. */
    private static Optional<TurnReport> turn(HostUpdateRecord message) {
        Optional<TurnReport> turn =
                message.hasTurn() ? Optional.of(TurnReportCodec.fromProto(message.getTurn())) : Optional.empty();
        MissedUpdate miss = message.getMissed();
        if (!miss.getInstalled() || miss.getDismissed()) {
            return turn;
        }
        Instant at = Times.fromProto(miss.getAt());
        return Optional.of(turn.orElseGet(() ->
                        TurnReport.begun(new NodeId(message.getNode()), 0, at).withEndedAt(Optional.of(at)))
                .withIsTouched(true)
                .failed(Optional.of(miss.getWhy())));
    }

    private static UpdateHistory.Miss fromProto(MissedUpdate message) {
        return new UpdateHistory.Miss(Times.fromProto(message.getAt()), message.getWhy(), message.getDismissed());
    }
}
