package io.drover.sim.lab;

/** What the steps of {@link SecuredClusterIT} share. */
interface SecuredSteps {
    /** The order of the steps that cannot be undone. The first three share one dead host. */
    int HOST_IS_LOST = Journey.LAST;

    int HOST_IS_DOWN = HOST_IS_LOST + 1;
    int CA_IS_REPLACED = HOST_IS_DOWN + 1;
    int VMS_ARE_ADDED = CA_IS_REPLACED + 1;
    int HOST_IS_REPLACED = VMS_ARE_ADDED + 1;
    int HEALTH_CHECK_FAILS = HOST_IS_REPLACED + 1;
    int QUORUM_IS_LOST = HEALTH_CHECK_FAILS + 1;

    /** Exit codes of the command. */
    int FAILED = 1;

    int REFUSED = 3;
    int UNREACHABLE = 6;

    SecuredCluster secured();

    default HypervCluster cluster() {
        return secured().cluster();
    }
}
