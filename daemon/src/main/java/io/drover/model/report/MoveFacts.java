package io.drover.model.report;

import io.drover.model.Labelled;
import io.drover.model.vm.ProcessorVector;
import io.drover.model.vm.VmTraits;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a Hyper-V host has read about itself and all its VMs, to tell whether they can move. Never stored.
 *
 * @param windows its version, such as {@code 10.0.20348}; empty if unread
 * @param processor empty if unread
 * @param switchesWithoutLink the names of the virtual switches whose adapters have all lost their link; empty if unread
 * @param migration empty if unread
 * @param vms by the hypervisor's identifier; a VM whose configuration is unread is missing
 */
@RecordBuilder
public record MoveFacts(
        String windows,
        List<ProcessorVector> processor,
        Optional<Set<String>> switchesWithoutLink,
        Optional<Migration> migration,
        Map<String, Vm> vms)
        implements MoveFactsBuilder.With {

    public static final MoveFacts UNREAD = new MoveFacts("", List.of(), Optional.empty(), Optional.empty(), Map.of());

    /** The build of Windows Server 2025. */
    private static final int FIRST_WITH_GPU_MIGRATION = 26100;

    /** How a host proves its caller's identity to another. */
    public enum Login implements Labelled {
        KERBEROS,
        /** Needs a person who is signed in at the source. */
        CREDSSP,
        /** The host is in no domain, where the setting does not apply. */
        WORKGROUP
    }

    /**
     * A host's live migration settings.
     *
     * @param listens whether it has an address for incoming migrations
     * @param subnets its migration networks; empty if it uses any
     */
    public record Migration(boolean isOn, Login login, boolean listens, Set<String> subnets) {

        public Migration {
            subnets = Set.copyOf(subnets);
        }
    }

    /**
     * What one VM needs of another host.
     *
     * @param networks the names of its virtual switches
     * @param storage the shares that hold its configuration and disks, and the paths of those files that are on none
     * @param localImages the paths of its mounted DVD images that are on no share
     * @param processor what its guest has started with; empty if it does not run, or if that is unread
     */
    public record Vm(
            int cpus,
            List<String> networks,
            VmTraits traits,
            List<String> storage,
            List<String> localImages,
            int passThroughDisks,
            List<ProcessorVector> processor) {

        public Vm {
            networks = List.copyOf(networks);
            storage = List.copyOf(storage);
            localImages = List.copyOf(localImages);
            processor = List.copyOf(processor);
        }
    }

    public MoveFacts {
        processor = List.copyOf(processor);
        switchesWithoutLink = switchesWithoutLink.map(Set::copyOf);
        vms = Map.copyOf(vms);
    }

    /** Returns whether the host is known to live migrate VMs that have a GPU partition. */
    public boolean migratesGpuPartitions() {
        String build = windows.substring(windows.lastIndexOf('.') + 1);
        return build.matches("\\d{1,9}") && Integer.parseInt(build) >= FIRST_WITH_GPU_MIGRATION;
    }
}
