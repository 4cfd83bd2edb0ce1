package io.drover.sim.shell;

import io.drover.model.NodeId;
import io.drover.model.node.HostEndpoint;
import io.drover.model.report.DiskUse;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.HostProbes;
import io.drover.sim.world.Machine;
import io.drover.sim.world.Network;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One agent's probes of other hosts. Their times are fixed, so that they use up no random numbers. */
record AgentHostProbes(SimCluster cluster, Machine machine) implements HostProbes {
    private static final String FIRST = "first://";
    private static final String SECOND = "second://";
    private static final long ANSWER_NANOS = 2_000_000L;
    private static final long TIMEOUT_NANOS = 2_000_000_000L;

    @Override
    public List<HostEndpoint> ownEndpoints() {
        if (!cluster.world().hasRegistrations() || cluster.isWitness(machine.id())) {
            return List.of();
        }
        return cluster.plan().hasSecondNetwork()
                ? List.of(endpoint(FIRST), endpoint(SECOND))
                : List.of(endpoint(FIRST));
    }

    private HostEndpoint endpoint(String network) {
        return new HostEndpoint(network + machine.id(), identityOf(machine));
    }

    private static String identityOf(Machine host) {
        return "server " + host.id();
    }

    @Override
    public CompletionStage<Optional<String>> identify(String address) {
        Network network = address.startsWith(FIRST)
                ? cluster.world().network()
                : cluster.world().secondNetwork();
        Machine host = cluster.machine(new NodeId(address.substring(address.lastIndexOf('/') + 1)));
        Optional<String> identity =
                host.isAwake() && !host.hasFirewall() && network.connects(machine.number(), host.number())
                        ? Optional.of(identityOf(host))
                        : Optional.of("another server").filter(_ -> host.hasImpostor());
        CompletableFuture<Optional<String>> answer = new CompletableFuture<>();
        machine.agent().after(identity.isPresent() ? ANSWER_NANOS : TIMEOUT_NANOS, () -> {
            identity.filter(identityOf(host)::equals)
                    .ifPresent(own -> cluster.probeAnswers().answered(host.id(), machine));
            answer.complete(identity);
        });
        return answer;
    }

    @Override
    public CompletionStage<DiskUse> diskUse(VmSpec vm) {
        CompletableFuture<DiskUse> answer = new CompletableFuture<>();
        machine.agent()
                .after(
                        ANSWER_NANOS,
                        () -> machine.hypervisor().shares().diskUse(machine.agent(), vm, answer::complete));
        return answer;
    }

    @Override
    public CompletionStage<Void> requestDisks(VmSpec vm) {
        if (!machine.reachesStorage() || !machine.hypervisor().shares().opens(vm)) {
            return CompletableFuture.failedStage(new IllegalStateException(machine.id() + " does not reach the share"));
        }
        cluster.world().storage().request(vm.id());
        return CompletableFuture.allOf();
    }
}
