package io.drover.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a host has to offer to VMs. What is unknown rules nothing out, because the hosts check again at every start
 * and move.
 *
 * @param computer its computer name; empty if unknown
 * @param offers what it has of each kind; a kind that is missing is unknown
 * @param unreachable the {@link Shares} that it does not reach
 * @param copies the VMs of which it has a replica or another copy, so that it cannot register the real one
 */
@RecordBuilder
public record HostAbilities(
        String computer, Map<Need.Kind, Set<String>> offers, Set<String> unreachable, Set<VmId> copies)
        implements HostAbilitiesBuilder.With {
    public static final HostAbilities UNKNOWN = new HostAbilities("", Map.of(), Set.of(), Set.of());

    public HostAbilities {
        offers = Map.copyOf(offers);
        unreachable = Set.copyOf(unreachable);
        copies = Set.copyOf(copies);
    }

    /**
     * Why a host cannot run a VM.
     *
     * @param why worded to follow the host's name
     */
    public record Lack(String why, String remedy) {}

    /** Returns why the host cannot run a VM, or empty if it can as far as is known. */
    public Optional<Lack> lack(VmSpec vm) {
        if (copies.contains(vm.id())) {
            return Optional.of(new Lack("has a replica or another copy of it", "choose another host"));
        }
        VmTraits traits = vm.traits();
        if (!traits.isKnown()) {
            return Optional.empty();
        }
        Optional<Tie> pin = traits.pin();
        if (pin.isPresent() && !traits.host().equalsIgnoreCase(computer)) {
            String remedy = pin.get() == Tie.LOCAL_FILES ? "move it with --with-storage" : "run it on " + traits.host();
            return Optional.of(new Lack("is not its host, and " + pin.get().text(), remedy));
        }
        return traits.needs().stream()
                .filter(need -> !has(need))
                .map(need -> new Lack(need.lack(), need.remedy()))
                .findFirst()
                .or(() -> storage(vm));
    }

    private boolean has(Need need) {
        Set<String> offered = offers.get(need.kind());
        return offered == null || need.anyOf().stream().anyMatch(offered::contains);
    }

    private Optional<Lack> storage(VmSpec vm) {
        if (unreachable.isEmpty()) {
            return Optional.empty();
        }
        return vm.disks().stream()
                .flatMap(disk -> Shares.of(disk.path()).stream())
                .filter(unreachable::contains)
                .findFirst()
                .map(share -> new Lack("does not reach " + share, "repair the host's access to that storage"));
    }
}
