package io.drover.node;

import io.drover.coordination.Candidate;
import io.drover.model.NodeId;
import io.drover.model.node.HostEndpoint;
import io.drover.model.node.HostIdentity;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeHome;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeRecordBuilder;
import io.drover.model.report.LocalFolder;
import java.util.List;
import java.util.Optional;

/**
 * What a node announces when it joins.
 *
 * @param isWitness whether it only votes and runs no VMs
 * @param isVoter whether it votes from its first join
 * @param grpcAddress host:port where other agents reach it
 * @param httpAddress host:port of its pages
 * @param version the agent's version
 * @param memoryReserve bytes that are never given to VMs
 * @param folder distinguishes agents with the same name
 * @param localFolder where VMs without shared storage keep their files
 * @param bootId see {@link LiveNode#bootId}
 */
public record Identity(
        NodeId id,
        boolean isWitness,
        boolean isVoter,
        String grpcAddress,
        String httpAddress,
        String version,
        long memoryReserve,
        Folder folder,
        Optional<LocalFolder> localFolder,
        String bootId) {

    /** Creates the identity of a node known only by name. */
    public Identity(
            NodeId id,
            boolean isWitness,
            boolean isVoter,
            String grpcAddress,
            String httpAddress,
            String version,
            long memoryReserve) {
        this(
                id,
                isWitness,
                isVoter,
                grpcAddress,
                httpAddress,
                version,
                memoryReserve,
                Folder.NONE,
                Optional.empty(),
                "");
    }

    NodeHome home() {
        return folder.home(grpcAddress);
    }

    LiveNode announcement(long incarnation) {
        return new LiveNode(id, incarnation, grpcAddress, httpAddress, version, folder.id(), bootId);
    }

    /**
     * Returns the node as a candidate for joining.
     *
     * @param joinedAs the incarnation this process last joined with; 0 if none
     * @param endpoints where its host can be probed, as far as that is known yet
     */
    Candidate candidate(long joinedAs, List<HostEndpoint> endpoints) {
        NodeRecord unseen = isWitness ? NodeRecord.unseenWitness(id) : NodeRecord.unseen(id, isVoter);
        NodeRecord first = NodeRecordBuilder.builder(unseen)
                .incarnation(Math.max(joinedAs, folder.lastIncarnation()))
                .home(home())
                .host(new HostIdentity("", endpoints))
                .build();
        return new Candidate(
                first,
                joinedAs > 0 || folder.isSameRun(),
                folder.replaces(),
                folder.configured().isPresent());
    }
}
