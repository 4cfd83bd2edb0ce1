package io.drover.sim.lab;

/** What the steps of {@link SecuredClusterIT} share. */
interface SecuredSteps {
    /** The order of the steps that cannot be undone. They share one dead host. */
    int HOST_IS_LOST = Journey.LAST;

    int HOST_IS_DOWN = HOST_IS_LOST + 1;

    /** Exit codes of the command. */
    int FAILED = 1;

    int REFUSED = 3;
    int UNREACHABLE = 6;

    SecuredCluster secured();

    default HypervCluster cluster() {
        return secured().cluster();
    }
}
