package io.drover.model.report;

import io.drover.model.update.AppliedUpdate;
import io.drover.model.update.Installation;
import io.drover.model.update.PendingUpdates;
import io.drover.model.update.TestStart;
import io.drover.model.update.UpdateQuestion;
import java.util.Optional;

/**
 * What an agent knows about its host's updates.
 *
 * @param hasCheck whether it has a command that lists pending updates
 * @param lacksTestVm whether its hypervisor starts no test VM, as with QEMU
 * @param pending the latest check, unless the update command has begun since
 * @param installed what the latest update command has reported, also before a reboot
 * @param applied the latest update command, if it has succeeded
 * @param answered the last question that this agent has answered, by {@code pending} or by {@code test}
 */
public record UpdateFacts(
        boolean hasCheck,
        boolean lacksTestVm,
        Optional<PendingUpdates> pending,
        Optional<Installation> installed,
        Optional<AppliedUpdate> applied,
        Optional<UpdateQuestion> answered,
        Optional<TestStart> test) {}
