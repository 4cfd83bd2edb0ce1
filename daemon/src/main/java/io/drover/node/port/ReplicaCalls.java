package io.drover.node.port;

import io.drover.hypervisor.Announcer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A node's interface to {@code hypervisor.HostReplicas}. Stages fail as those of {@link Guests} do. */
public interface ReplicaCalls {
    CompletionStage<Void> disableAutomaticStart(String guid);

    CompletionStage<Void> delayAutomaticStart(String guid, Optional<Duration> ownDelay);

    CompletionStage<Void> failOver(String guid);

    CompletionStage<Void> saveOldCopy(String guid);

    CompletionStage<Void> confirmOff(String guid);

    CompletionStage<Boolean> runTestCopy(String guid);

    CompletionStage<Void> removeTestCopies(Announcer acts);
}
