package io.drover.disk;

import io.drover.codec.PolicyCodec;
import io.drover.model.NodeId;
import io.drover.model.node.VoterPath;
import io.drover.node.port.Disk;
import io.drover.proto.v1.LeaseMemoryFile;
import io.drover.proto.v1.VoterAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists what a node needs to request its lease, so that an agent restarted during a coordination service outage
 * keeps its guests. This is only a convenience: the voters reject incorrect data. Not thread-safe.
 */
public final class LeaseFile {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseFile.class);

    private final BootMark boot;
    private final CheckedFile<LeaseMemoryFile> file;

    /**
     * Uses the file {@code lease} in the agent's folder.
     *
     * @param boot the host's current boot
     */
    public LeaseFile(Path dataDirectory, BootMark boot) {
        this.boot = boot;
        file = new CheckedFile<>(dataDirectory.resolve("lease"), LeaseMemoryFile.parser());
    }

    /** Returns the saved record, or an empty one if the file is missing or damaged. */
    public Disk.LeaseRecord read() {
        try {
            return file.read().map(this::kept).orElse(Disk.LeaseRecord.NOTHING);
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn(
                    "lease: the saved settings cannot be read; they are read again from the cluster database: {}",
                    e.getMessage());
            return Disk.LeaseRecord.NOTHING;
        }
    }

    private Disk.LeaseRecord kept(LeaseMemoryFile message) {
        boolean isThisRun = message.getBoot() > 0 && boot.isSame(new BootMark(message.getBoot()));
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        message.getAddressesList().forEach(each -> addresses.put(new NodeId(each.getNode()), each.getGrpcAddress()));
        return new Disk.LeaseRecord(
                isThisRun ? message.getIncarnation() : 0,
                Math.max(message.getIncarnation(), message.getLastIncarnation()),
                PolicyCodec.fromProto(message.getVoters()),
                PolicyCodec.fromProto(message.getTerms()),
                addresses,
                message.getFurtherAddressesList().stream()
                        .map(each -> new VoterPath(new NodeId(each.getNode()), each.getGrpcAddress()))
                        .toList());
    }

    public void write(Disk.LeaseRecord kept) throws IOException {
        LeaseMemoryFile.Builder message = LeaseMemoryFile.newBuilder()
                .setIncarnation(kept.incarnation())
                .setLastIncarnation(kept.lastIncarnation())
                .setBoot(boot.value())
                .setVoters(PolicyCodec.toProto(kept.voters()))
                .setTerms(PolicyCodec.toProto(kept.terms()));
        kept.addresses()
                .forEach((node, address) -> message.addAddresses(
                        VoterAddress.newBuilder().setNode(node.value()).setGrpcAddress(address)));
        kept.furtherPaths()
                .forEach(path -> message.addFurtherAddressesBuilder()
                        .setNode(path.voter().value())
                        .setGrpcAddress(path.address()));
        file.write(message.build());
    }
}
