package io.drover.sim.estates;

/** The kinds of estates in which something can be planted. */
enum Hosts {
    CLUSTER,
    STANDALONE,
    ANY;

    boolean includes(boolean isCluster) {
        return this == ANY || isCluster == (this == CLUSTER);
    }
}
