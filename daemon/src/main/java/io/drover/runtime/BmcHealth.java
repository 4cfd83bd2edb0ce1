package io.drover.runtime;

import io.drover.config.ProbeConfig;
import io.drover.fencing.redfish.RedfishDevice;
import io.drover.health.HostAnswer;
import io.drover.health.Probes;
import io.drover.model.node.HostAspect;
import io.drover.model.node.ProbeStatus;
import io.drover.model.settings.HealthPolicy;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs the health checks that ask this host's BMC, for as long as it has one. Thread-safe. */
final class BmcHealth {
    private record Checks(RedfishDevice bmc, Probes probes) {}

    private final Function<HostAnswer, Probes> newProbes;
    private volatile Optional<Checks> running = Optional.empty();
    private Optional<HealthPolicy> policy = Optional.empty();

    BmcHealth(Function<HostAnswer, Probes> newProbes) {
        this.newProbes = newProbes;
    }

    static boolean asksBmc(ProbeConfig probe) {
        return probe.check().equals(new ProbeConfig.Check.Host(HostAspect.REDFISH));
    }

    /** Starts the checks. Those of an earlier BMC must have been stopped. */
    synchronized void start(RedfishDevice bmc) {
        Probes probes = newProbes.apply(aspect -> bmc.health());
        policy.ifPresent(probes::follow);
        running = Optional.of(new Checks(bmc, probes));
        probes.start();
    }

    synchronized void follow(HealthPolicy next) {
        policy = Optional.of(next);
        running.ifPresent(checks -> checks.probes.follow(next));
    }

    Stream<ProbeStatus> statuses() {
        return running.stream().flatMap(checks -> checks.probes.statuses().stream());
    }

    /** Ends the checks, and closes the BMC. Blocks for a few seconds at most. */
    void stop() {
        running.ifPresent(checks -> {
            running = Optional.empty();
            checks.probes.close();
            checks.bmc.close();
        });
    }
}
