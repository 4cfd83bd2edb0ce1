package io.drover.runtime.host;

import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HostReplicas;
import io.drover.node.port.ReplicaCalls;
import io.drover.runtime.process.Workers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Runs a host's blocking calls for Hyper-V Replica on workers. */
record WorkerReplicaCalls(HostReplicas host, Workers workers) implements ReplicaCalls {
    @Override
    public CompletionStage<Void> delayAutomaticStart(String guid, Optional<Duration> ownDelay) {
        return workers.run(() -> host.delayAutomaticStart(guid, ownDelay));
    }

    @Override
    public CompletionStage<Void> disableAutomaticStart(String guid) {
        return workers.run(() -> host.disableAutomaticStart(guid));
    }

    @Override
    public CompletionStage<Void> failOver(String guid) {
        return workers.run(() -> host.failOver(guid));
    }

    @Override
    public CompletionStage<Void> saveOldCopy(String guid) {
        return workers.run(() -> host.saveOldCopy(guid));
    }

    @Override
    public CompletionStage<Void> confirmOff(String guid) {
        return workers.run(() -> host.confirmOff(guid));
    }

    @Override
    public CompletionStage<Boolean> runTestCopy(String guid) {
        return workers.call(() -> host.runTestCopy(guid));
    }

    @Override
    public CompletionStage<Void> removeTestCopies(Announcer acts) {
        return workers.run(() -> host.removeTestCopies(acts));
    }
}
