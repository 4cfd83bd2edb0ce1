package io.drover.sim.lab;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an administrator reads in the web UI in everyday situations, with a mixed estate. */
interface SituationSteps {
    SambaSite site();

    HypervCluster cluster();

    @Test
    @Tag("long")
    @Order(1)
    default void anEstateIsAddedInTheBrowser() throws Exception {
        browser()
                .passes(
                        "before any VM is added, it says that none is highly available and offers to add them",
                        "on a quiet day, it counts the VMs that are not highly available and warns of nothing",
                        "a VM's page offers its console on its current host, and resumes it after a pause in Hyper-V");
    }

    @Test
    @Tag("long")
    @Order(2)
    default void aFailedDrainAndAHardwareFaultAreOneLineEach() throws Exception {
        site().repairBy(() -> {
            var _ = cluster().tryRun("node clear-faults node3 --yes");
            var _ = cluster().tryRun("node resume node1 --yes");
        });
        browser().passes("a failed drain and a hardware fault are one line each, with the button that helps");
    }

    @Test
    @Tag("long")
    @Order(3)
    default void aDeadHostIsOneProblemAndItsReturnIsNone() throws Exception {
        site().set("failover.closeHandles", "false");
        browser()
                .passes(
                        "a dead host is one problem, however many of its VMs wait",
                        "after the host has returned, only the failover is told, and its VMs could fail over to it",
                        "the host's return has raised no warning");
    }

    @Test
    @Tag("long")
    @Order(4)
    default void aPromotedReplicaIsAConflictUntilAButtonKeepsIt() throws Exception {
        browser()
                .passes(
                        "an overdue Hyper-V replica is a problem, with its peer and age",
                        "a promoted replica is a conflicting copy until a button keeps it");
    }

    private Browser browser() {
        return Browser.of(cluster(), "situations.test.js");
    }
}
