package io.drover.hyperv.testfailover;

import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.SendListener;
import io.drover.hypervisor.SendOptions;
import io.drover.model.VmId;
import io.drover.model.operation.MoveProgress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends a scratch VM, and waits for the outcome. */
final class ScratchSending implements SendListener {
    private static final SendOptions OPTIONS = new SendOptions(0, Duration.ofMillis(300), Duration.ofMinutes(2));

    /** Why the VM has not left; empty if it has. */
    private final CompletableFuture<Optional<String>> failure = new CompletableFuture<>();

    private ScratchSending() {}

    static void send(LiveMigration migration, VmId vm, String endpoint, Patience patience) {
        ScratchSending sending = new ScratchSending();
        LiveMigration.Outgoing outgoing = migration.send(vm, endpoint, OPTIONS, sending);
        try {
            if (!patience.until(OPTIONS.timeout().plus(Patience.USUAL), sending.failure::isDone)) {
                throw TestFailoverFailure.hindered("the migration does not end");
            }
        } catch (TestFailoverFailure e) {
            outgoing.cancel();
            throw e;
        }
        sending.failure.join().ifPresent(why -> {
            throw TestFailoverFailure.hindered(why + "; see: drover host verify");
        });
    }

    @Override
    public void progress(MoveProgress progress) {}

    @Override
    public void paused() {}

    @Override
    public void departed(Duration hypervisorTime, long bytes) {
        failure.complete(Optional.empty());
    }

    @Override
    public void stayed(boolean cancelled, String reason) {
        failure.complete(Optional.of(reason));
    }

    @Override
    public void foundNoSlot(String reason, String remedy) {
        failure.complete(Optional.of(reason + "; " + remedy));
    }

    @Override
    public void unclear(String reason) {
        failure.complete(Optional.of(reason));
    }
}
