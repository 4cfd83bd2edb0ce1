package io.drover.api.access;

import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.proto.v1.ServerOffer;
import java.util.Map;

/** What a new host's place depends on. Methods block, and throw {@code ProblemException} if ZooKeeper does not answer. */
public interface EnsembleAccess {
    /**
     * The servers that agents run; none for an external ensemble.
     *
     * @param members by ID
     * @param listing the same in ZooKeeper's format, with their version
     * @param offers the servers that nodes run or could run, by ID
     */
    record Servers(Map<Integer, ServerAddress> members, String listing, Map<Integer, ServerOffer> offers) {}

    Servers read();

    /** Asks for a dead server to leave the ensemble. */
    void retire(int id);
}
