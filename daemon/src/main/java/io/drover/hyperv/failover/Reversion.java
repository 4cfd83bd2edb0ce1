package io.drover.hyperv.failover;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.files.RefusedCopy;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.guests.Definitions;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.event.Grounds;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * One host's part in returning a VM from a {@link RefusedCopy} to its previous configuration. Methods block, and report
 * failures as {@link HypervisorException}.
 */
public final class Reversion {
    private static final Duration REMOVAL = Duration.ofMinutes(1);

    private final HostCalls calls;
    private final ShareFiles files;

    /**
     * What a host has done.
     *
     * @param hadCopy whether it had the refused copy registered
     * @param isReverted false while another host has
     */
    public record Outcome(boolean hadCopy, boolean isReverted) {}

    public Reversion(HostCalls calls, ShareFiles files) {
        this.calls = calls;
        this.files = files;
    }

    /** Returns the VM's refused copy, if it has one. Changes nothing, and throws if there is no safe way back. */
    public Optional<RefusedCopy> examine(VmSpec vm) {
        try {
            Optional<DefinitionPath> recorded = DefinitionPath.of(vm.definition());
            Optional<RefusedCopy> found = recorded.isEmpty() ? Optional.empty() : RefusedCopy.of(files, recorded.get());
            if (found.filter(RefusedCopy::hasCheckpoints).isPresent()) {
                throw refused("it has checkpoints, which Hyper-V would merge", "restore the VM from a backup");
            }
            return found;
        } catch (IOException e) {
            throw ShareFailures.exception(e);
        }
    }

    /** Removes this host's registration of the copy, if any. The last host to do so brings the previous files back. */
    public Outcome run(RefusedCopy copy, Announcer acts) {
        String guid = copy.previous().identifier().toUpperCase(Locale.ROOT);
        boolean hadCopy = new Definitions(calls)
                .now(guid)
                .flatMap(DefinitionPath::of)
                .filter(registered -> copy.unstarted().stream().anyMatch(registered::is))
                .isPresent();
        try {
            if (!copy.isReverted()) {
                copy.returnStateFile(hadCopy);
                if (hadCopy) {
                    unregister(copy, guid, acts);
                }
                copy.revert();
            }
            return new Outcome(hadCopy, true);
        } catch (ShareFiles.InUse e) {
            return new Outcome(hadCopy, false);
        } catch (IOException e) {
            throw ShareFailures.exception(e);
        }
    }

    /** Hyper-V refuses to remove a VM that somebody has started meanwhile. */
    private void unregister(RefusedCopy copy, String guid, Announcer acts) throws IOException {
        if (!copy.isPreviousRetired()) {
            throw refused(
                    "its previous files in " + copy.previous().folder() + " are missing, or open on its former host",
                    "restart that host, then try again");
        }
        acts.aboutTo("its registration in the failover's folder is removed", Grounds.NEVER_STARTED);
        calls.run(
                "Hyper-V does not remove the registration",
                CimInvocation.of(HostCalls.management(), "DestroySystem")
                        .reference("AffectedSystem", HostCalls.vm(guid))
                        .build(),
                REMOVAL);
    }

    private static HypervisorException refused(String why, String remedy) {
        return new HypervisorException(HypervisorException.Kind.REFUSED, why, remedy);
    }
}
