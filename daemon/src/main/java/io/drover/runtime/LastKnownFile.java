package io.drover.runtime;

import io.drover.codec.NodeCodec;
import io.drover.codec.PolicyCodec;
import io.drover.codec.SettingsCodec;
import io.drover.codec.VmCodec;
import io.drover.disk.CheckedFile;
import io.drover.engine.coordinator.status.LastKnown;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.node.NodeRecord;
import io.drover.model.vm.VmRecord;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Provenance;
import io.drover.proto.v1.RecordsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The nodes, VMs and settings, for the status of an agent that starts without quorum. Not thread-safe. */
public final class LastKnownFile {
    private static final Logger LOG = LoggerFactory.getLogger(LastKnownFile.class);

    private static final long BYTES_MAX = 64 << 20;

    /** Unchanged records are written again only for their time. */
    private static final Duration AGAIN = Duration.ofMinutes(10);

    private final CheckedFile<RecordsFile> file;
    private LastKnown written = LastKnown.NOTHING;

    /** Uses the file {@code records} in the agent's folder. */
    public LastKnownFile(Path dataDirectory) {
        file = new CheckedFile<>(dataDirectory.resolve("records"), RecordsFile.parser(), BYTES_MAX);
    }

    /** Returns {@link LastKnown#NOTHING} if the file is missing or damaged. */
    public LastKnown read() {
        try {
            return file.read().map(LastKnownFile::fromProto).orElse(LastKnown.NOTHING);
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("the last known records are not read: {}", e.getMessage());
            return LastKnown.NOTHING;
        }
    }

    private static LastKnown fromProto(RecordsFile message) {
        SortedMap<NodeId, NodeView> nodes = new TreeMap<>();
        for (NodeRecord node :
                message.getNodesList().stream().map(NodeCodec::fromProto).toList()) {
            nodes.put(node.id(), new NodeView(node, Optional.empty(), Optional.empty()));
        }
        ClusterView records = new ClusterView(
                0,
                Instant.EPOCH,
                Instant.EPOCH,
                SettingsCodec.fromProto(message.getSettings()),
                nodes,
                message.getVmsList().stream().map(VmCodec::fromProto).collect(Collectors.toMap(VmRecord::id, vm -> vm)),
                new TreeMap<>(),
                PolicyCodec.fromProto(message.getVoters()),
                new TreeMap<>());
        return new LastKnown(records, Optional.of(Times.fromProto(message.getReadAt())));
    }

    /** Replaces the file if it is outdated. A failure is retried by the next call. */
    public void update(LastKnown known, Instant now) {
        Instant at = known.at().orElse(Instant.MIN);
        Instant writtenAt = written.at().orElse(Instant.MIN);
        boolean isDue = !known.records().saysTheSameAs(written.records())
                || !known.isCurrent(now)
                || at.isAfter(writtenAt.plus(AGAIN));
        if (isDue && !at.equals(writtenAt)) {
            try {
                write(known.records(), at);
                written = known;
            } catch (IOException e) {
                LOG.debug("the last known records are not written: {}", e.toString());
            }
        }
    }

    private void write(ClusterView records, Instant readAt) throws IOException {
        RecordsFile.Builder message = RecordsFile.newBuilder()
                .setReadAt(Times.toProto(readAt))
                .setSettings(SettingsCodec.toProto(records.settings()))
                .setVoters(PolicyCodec.toProto(records.voters()));
        Provenance none = Provenance.getDefaultInstance();
        records.nodes().values().forEach(node -> message.addNodes(NodeCodec.toProto(node.record(), none)));
        records.vms().values().forEach(vm -> message.addVms(VmCodec.toProto(vm, none)));
        file.write(message.build());
    }
}
