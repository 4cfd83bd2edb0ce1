package io.drover.runtime;

import io.drover.config.AgentConfig;
import io.drover.config.HypervisorConfig;
import io.drover.hyperv.testfailover.TestVm;
import io.drover.model.update.TestStart;
import io.drover.node.port.Irreversible;
import io.drover.runtime.process.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Wires up the test VM that an agent starts in its turns of rolling updates. */
final class TestVmWiring {
    private static final Duration TEND_EVERY = Duration.ofSeconds(5);

    private TestVmWiring() {}

    /** Starts clearing away an earlier agent's test VM, and returns how to start one; empty unless the host runs Hyper-V. */
    static Optional<Supplier<CompletionStage<TestStart>>> open(AgentBasics agent, TestFailovers testFailovers) {
        AgentConfig config = agent.config();
        if (config.isWitness() || !(config.hypervisor() instanceof HypervisorConfig.Hyperv hyperv)) {
            return Optional.empty();
        }
        TestVm vm = agent.closing()
                .add(
                        "test VM",
                        new TestVm(
                                config.node().value(),
                                hyperv,
                                testFailovers.parts(hyperv),
                                config.dataDirectory(),
                                new Irreversible(agent.reasons())));
        EventLoop thread = agent.closing()
                .add("test VM thread", new EventLoop("drover-test-vm", agent.clock(), Thread.NORM_PRIORITY));
        thread.execute(vm::tend);
        thread.every(TEND_EVERY, vm::tend);
        return Optional.of(() -> CompletableFuture.supplyAsync(vm::start, thread::execute)
                .exceptionally(failure -> TestStart.failed(String.valueOf(failure.getMessage()))));
    }
}
