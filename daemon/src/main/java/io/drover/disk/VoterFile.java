package io.drover.disk;

import io.drover.codec.PolicyCodec;
import io.drover.engine.lease.LongPromise;
import io.drover.engine.lease.VoterMemory;
import io.drover.model.NodeId;
import io.drover.node.port.Disk;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.NodePromise;
import io.drover.proto.v1.Revocation;
import io.drover.proto.v1.VoterMemoryFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A voter's persistent state. Not thread-safe. */
public final class VoterFile {
    private static final Logger LOG = LoggerFactory.getLogger(VoterFile.class);

    private final CheckedFile<VoterMemoryFile> file;

    /** Uses the file {@code voter} in the agent's folder. */
    public VoterFile(Path dataDirectory) {
        file = new CheckedFile<>(dataDirectory.resolve("voter"), VoterMemoryFile.parser());
    }

    /**
     * Returns the saved state. A missing or damaged file yields an empty state, which makes this a new voter: it does
     * not vote until it is removed from the voters and added again.
     *
     * @throws IOException if the file exists but cannot be read at all, which may be temporary
     */
    public Disk.VoterRecord read() throws IOException {
        try {
            Optional<VoterMemoryFile> found = file.read();
            if (found.isEmpty()) {
                LOG.info("voter: nothing is kept in {}: a new voter", file.path());
                return new Disk.VoterRecord(VoterMemory.EMPTY, Duration.ZERO);
            }
            return kept(found.get());
        } catch (CheckedFile.DamagedException | IllegalArgumentException e) {
            LOG.error(
                    "voter: its saved state is damaged and was moved to {}; it does not vote before it has"
                            + " been removed from the voters and added again: {}",
                    file.setAside(),
                    e.getMessage());
            return new Disk.VoterRecord(VoterMemory.EMPTY, Duration.ZERO);
        }
    }

    private static Disk.VoterRecord kept(VoterMemoryFile message) {
        SortedMap<NodeId, Long> revoked = new TreeMap<>();
        message.getRevocationsList()
                .forEach(each -> revoked.merge(new NodeId(each.getNode()), each.getIncarnation(), Math::max));
        SortedMap<NodeId, LongPromise> longer = new TreeMap<>();
        message.getLongPromisesList()
                .forEach(each -> longer.put(
                        new NodeId(each.getNode()),
                        new LongPromise(each.getIncarnation(), Times.fromProto(each.getLength()))));
        return new Disk.VoterRecord(
                new VoterMemory(
                        PolicyCodec.fromProto(message.getVoters()),
                        revoked,
                        longer,
                        message.getEpoch(),
                        Times.fromProto(message.getEpochBegan()),
                        Times.fromProto(message.getRecordsSince())),
                Times.fromProto(message.hasUsualPromise() ? message.getUsualPromise() : message.getLongestPromise()));
    }

    /** Writes the state and syncs it to disk. */
    public void write(Disk.VoterRecord kept) throws IOException {
        Collection<LongPromise> longer = kept.memory().longer().values();
        Duration longest = Stream.concat(
                        Stream.of(kept.longestPromise()), longer.stream().map(LongPromise::length))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        boolean isUnknown = kept.longestPromise().isZero();
        VoterMemoryFile.Builder message = VoterMemoryFile.newBuilder()
                .setVoters(PolicyCodec.toProto(kept.memory().voters()))
                // Used by versions that predate the usual promise and long promises fields.
                .setLongestPromise(Times.toProto(isUnknown ? Duration.ZERO : longest))
                .setEpoch(kept.memory().epoch())
                .setEpochBegan(Times.toProto(kept.memory().epochBegan()))
                .setRecordsSince(Times.toProto(kept.memory().recordsSince()))
                .setUsualPromise(Times.toProto(kept.longestPromise()));
        kept.memory()
                .longer()
                .forEach((node, promise) -> message.addLongPromises(NodePromise.newBuilder()
                        .setNode(node.value())
                        .setIncarnation(promise.incarnation())
                        .setLength(Times.toProto(promise.length()))));
        kept.memory()
                .revoked()
                .forEach((node, incarnation) -> message.addRevocations(
                        Revocation.newBuilder().setNode(node.value()).setIncarnation(incarnation)));
        file.write(message.build());
    }
}
