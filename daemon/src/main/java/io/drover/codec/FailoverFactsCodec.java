package io.drover.codec;

import com.google.common.collect.Maps;
import io.drover.model.report.FailoverFacts;
import io.drover.model.report.HandleAccess;
import io.drover.model.report.Space;
import io.drover.model.report.StorageFacts;
import io.drover.model.report.StorageFacts.ShareFacts;
import io.drover.platform.messages.Times;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** Converts {@link FailoverFacts} to and from messages. A value that only a newer version knows counts as unknown. */
final class FailoverFactsCodec {
    private FailoverFactsCodec() {}

    static io.drover.proto.v1.FailoverFacts toProto(FailoverFacts facts) {
        io.drover.proto.v1.FailoverFacts.Builder message = io.drover.proto.v1.FailoverFacts.newBuilder()
                .setLease(Times.toProto(facts.lease()))
                .setCanFenceCoordinator(facts.canFenceCoordinator())
                .putAllStateBytes(facts.storage().stateBytes())
                .addAllUnmerged(facts.storage().unmerged())
                .putAllOldestCheckpoints(Maps.transformValues(facts.storage().oldestCheckpoints(), Times::toProto));
        facts.storage().shares().forEach((name, share) -> message.putShares(name, toProto(share)));
        facts.storage()
                .volumes()
                .forEach(volume -> message.addLocalVolumesBuilder()
                        .setName(volume.name())
                        .setUsedBytes(volume.space().usedBytes())
                        .setTotalBytes(volume.space().totalBytes())
                        .addAllVms(volume.vms()));
        return message.build();
    }

    private static io.drover.proto.v1.ShareFacts toProto(ShareFacts share) {
        io.drover.proto.v1.ShareFacts.Builder message = io.drover.proto.v1.ShareFacts.newBuilder()
                .setHandles(Enums.HANDLE_ACCESS.toProto(share.handles()))
                .setServer(Enums.FILE_SERVER_KIND.toProto(share.server()));
        share.freeBytes().ifPresent(message::setFreeBytes);
        return message.build();
    }

    static FailoverFacts fromProto(io.drover.proto.v1.FailoverFacts message) {
        Map<String, ShareFacts> shares = new HashMap<>();
        message.getSharesMap().forEach((name, share) -> shares.put(name, fromProto(share)));
        return new FailoverFacts(
                Times.fromProto(message.getLease()),
                message.getCanFenceCoordinator(),
                new StorageFacts(
                        shares,
                        message.getStateBytesMap(),
                        Maps.transformValues(message.getOldestCheckpointsMap(), Times::fromProto),
                        message.getUnmergedList(),
                        message.getLocalVolumesList().stream()
                                .map(FailoverFactsCodec::fromProto)
                                .toList()));
    }

    private static StorageFacts.LocalVolume fromProto(io.drover.proto.v1.LocalVolume message) {
        return new StorageFacts.LocalVolume(
                message.getName(), new Space(message.getUsedBytes(), message.getTotalBytes()), message.getVmsList());
    }

    private static ShareFacts fromProto(io.drover.proto.v1.ShareFacts message) {
        return new ShareFacts(
                Enums.HANDLE_ACCESS.find(message.getHandles()).orElse(HandleAccess.Status.UNREACHABLE),
                Enums.FILE_SERVER_KIND.find(message.getServer()).orElse(HandleAccess.ServerKind.UNKNOWN),
                message.hasFreeBytes() ? OptionalLong.of(message.getFreeBytes()) : OptionalLong.empty());
    }
}
