package io.drover.sim.lab;

/** What all steps of {@link ReplicaPairIT} can use. */
interface ReplicaPairSteps {
    /** The {@code @Order} of the steps that leave VMs behind, which those before them would count. */
    int WITH_MORE_VMS = Journey.LAST + 100;

    ReplicaPair pair();

    default HypervCluster cluster() {
        return pair().cluster;
    }
}
