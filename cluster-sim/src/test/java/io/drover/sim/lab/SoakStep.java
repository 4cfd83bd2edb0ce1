package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.settings.LeaseTerms;
import io.drover.sim.hyperv.EmulatedHosts;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** A fault or a piece of maintenance on one host of a healthy {@link SoakCluster}. */
enum SoakStep {
    POWER_LOSS(Effect.RESTART, true),
    POWER_LOSS_WITHOUT_KDC(Effect.RESTART, true),
    POWER_LOSS_IN_A_DRAIN(Effect.RESTART, true),
    HOST_CRASH(Effect.RESTART, true),
    HOST_HANG(Effect.RESTART, true),
    LEASE_LOSS(Effect.RESTART, true),
    GUEST_CRASH(Effect.RESTART_OF_ONE, false),
    SHARE_HANG(Effect.PAUSE, false),
    AGENT_CRASH(Effect.NONE, true),
    AGENT_STALL(Effect.NONE, false),
    WATCHDOG_CRASH(Effect.NONE, true),
    ZOOKEEPER_CRASH(Effect.NONE, true),
    VMMS_RESTART(Effect.NONE, false),
    DRAIN(Effect.NONE, false),
    UPDATE(Effect.NONE, true);

    /** The most that the VMs of the host may notice. Those of other hosts may notice nothing. */
    enum Effect {
        NONE,
        PAUSE,
        RESTART_OF_ONE,
        RESTART
    }

    /** Outlasts the lease and the ZooKeeper session, but not the time after which a hung agent is ended. */
    private static final Duration STALL = LeaseTerms.HYPERV.duration().plusSeconds(3);

    final Effect effect;

    /** Whether it may end one of Drover's processes on the host. */
    final boolean endsProcesses;

    SoakStep(Effect effect, boolean endsProcesses) {
        this.effect = effect;
        this.endsProcesses = endsProcesses;
    }

    /** Causes it, waits for the cluster's reaction, and removes the cause. The node runs the VM. */
    void perform(SoakCluster soak, String node, String vm) throws Exception {
        HypervCluster cluster = soak.cluster();
        switch (this) {
            case POWER_LOSS -> losePower(soak, node);
            case POWER_LOSS_WITHOUT_KDC -> {
                soak.kdc().setSilent(true);
                try {
                    losePower(soak, node);
                } finally {
                    soak.kdc().setSilent(false);
                }
            }
            case POWER_LOSS_IN_A_DRAIN -> {
                cluster.run("node drain " + node + " --yes");
                losePower(soak, node);
                soak.until(() -> cluster.succeeds("node", "resume", node, "--yes"));
            }
            case HOST_CRASH -> {
                soak.host(node).crash();
                soak.awaitFailoverFrom(node);
            }
            case HOST_HANG -> {
                // The guests run on, so the cluster has to power the host off, and later on again.
                Signals.send("STOP", cluster.processes(node));
                soak.awaitFailoverFrom(node);
            }
            case LEASE_LOSS -> {
                List<ProcessHandle> agent = cluster.silence(node);
                soak.awaitFailoverFrom(node);
                Signals.send("CONT", agent);
            }
            case GUEST_CRASH -> cluster.control("vm/crash?vm=" + vm);
            case SHARE_HANG -> {
                cluster.control("share/hang?host=" + HypervCluster.hostOf(node));
                cluster.awaitStatus(Pattern.quote(EmulatedHosts.SHARE));
                cluster.control("share/hang?on=false&host=" + HypervCluster.hostOf(node));
            }
            case AGENT_CRASH -> {
                cluster.killAgent(node);
                awaitSuspicion(cluster, node);
                cluster.startAgent(node);
            }
            case AGENT_STALL -> {
                List<ProcessHandle> agent = List.of(cluster.agent(node));
                Signals.send("STOP", agent);
                Waits.pass(STALL);
                Signals.send("CONT", agent);
            }
            case WATCHDOG_CRASH -> kill(cluster, node, "guard");
            case ZOOKEEPER_CRASH -> kill(cluster, node, "zookeeper");
            case VMMS_RESTART -> cluster.control("restart?host=" + HypervCluster.hostOf(node));
            case DRAIN -> {
                cluster.run("node drain " + node + " --wait --yes");
                assertThat(soak.runningOn(node)).isEmpty();
                cluster.run("node resume " + node + " --failback immediate --wait --yes");
            }
            case UPDATE -> update(soak, node);
        }
    }

    private static void losePower(SoakCluster soak, String node) {
        soak.host(node).losePower();
        soak.awaitFailoverFrom(node);
        soak.host(node).powerOn();
    }

    private static void awaitSuspicion(HypervCluster cluster, String node) {
        cluster.until(() -> assertThat(cluster.tryRun("node list").out()).containsPattern(node + " +Isolated"));
    }

    private static void kill(HypervCluster cluster, String node, String service) {
        ProcessHandle process = cluster.service(node, service).orElseThrow();
        process.destroyForcibly();
        cluster.until(() -> assertThat(cluster.service(node, service).filter(next -> !next.equals(process)))
                .as("a new " + service)
                .isPresent());
    }

    private static void update(SoakCluster soak, String node) throws Exception {
        HypervCluster cluster = soak.cluster();
        ProcessHandle agent = cluster.agent(node);
        cluster.until(() -> cluster.succeeds("rolling-update", "start", "--nodes", node, "--yes"));
        soak.until(() -> assertThat(agent.isAlive())
                .as("the agent from before the reboot lives")
                .isFalse());
        soak.until(
                () -> assertThat(cluster.tryRun("rolling-update status").out()).containsPattern(node + " +Done"));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
