package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.host.Capacity;
import io.drover.hyperv.setup.ConfigurationVersions;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.report.HostAbilities;
import io.drover.model.vm.Need;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * What a host has to offer to VMs.
 *
 * @param computer its name, without the domain
 * @param windows its version, such as {@code 10.0.20348}; empty if unknown
 * @param processorMaker empty if unknown
 * @param guardians those whose private keys it has; empty if it does not say
 * @param hardware the values of {@link Need.Kind#HARDWARE} that it has; empty if it does not say
 */
public record HostOffers(
        String computer,
        String windows,
        String processorMaker,
        Optional<Set<String>> guardians,
        Optional<Set<String>> hardware) {
    public static HostOffers read(HostCalls calls) {
        return read(calls, new Guardians(calls));
    }

    static HostOffers read(HostCalls calls, Guardians keys) {
        return new HostOffers(
                computer(calls),
                new Capacity(calls).windowsVersion(),
                optionalProperty(calls, "Win32_Processor", "Manufacturer"),
                attempt(keys::ofHost),
                attempt(() -> hardware(calls)));
    }

    private static Set<String> hardware(HostCalls calls) {
        Set<String> hardware = new TreeSet<>();
        new TreeMap<>(Map.of("Msvm_PartitionableGpu", Need.GPU_PARTITIONS, "Msvm_ExternalFcPort", Need.FIBRE_CHANNEL))
                .forEach((type, need) -> {
                    if (!calls.listIfKnown("the devices of the host", CimQuery.all(HostCalls.type(type)))
                            .isEmpty()) {
                        hardware.addAll(need.anyOf());
                    }
                });
        return hardware;
    }

    public static String computer(HostCalls calls) {
        String name = property(calls, "Win32_ComputerSystem", "Name");
        if (name.isEmpty()) {
            throw new HypervisorException(
                    HypervisorException.Kind.FAILED,
                    "the host does not tell its name",
                    "Run Get-CimInstance Win32_ComputerSystem on the host.");
        }
        return name;
    }

    static String serialNumber(HostCalls calls) {
        return property(calls, "Win32_ComputerSystemProduct", "IdentifyingNumber")
                .strip();
    }

    private static String property(HostCalls calls, String type, String name) {
        return first(calls.list("the host's " + name, query(type, name)), name);
    }

    private static String optionalProperty(HostCalls calls, String type, String name) {
        return first(calls.listOptional("the host's " + name, query(type, name)), name);
    }

    private static CimQuery query(String type, String name) {
        return CimQuery.of(CimNamespace.CIMV2, "SELECT " + name + " FROM " + type);
    }

    private static String first(List<CimInstance> rows, String name) {
        return rows.stream().flatMap(row -> row.text(name).stream()).findFirst().orElse("");
    }

    private static Optional<Set<String>> attempt(Supplier<Set<String>> read) {
        try {
            return Optional.of(read.get());
        } catch (HypervisorException | CimException e) {
            return Optional.empty();
        }
    }

    HostAbilities abilities() {
        Map<Need.Kind, Set<String>> offers = new EnumMap<>(Need.Kind.class);
        hardware.ifPresent(own -> offers.put(Need.Kind.HARDWARE, own));
        guardians.ifPresent(own -> offers.put(Need.Kind.GUARDIAN, own));
        ConfigurationVersions.of(windows).ifPresent(versions -> offers.put(Need.Kind.VERSION, Set.copyOf(versions)));
        if (!processorMaker.isEmpty()) {
            offers.put(Need.Kind.PROCESSOR, Set.of(processorMaker));
        }
        return HostAbilities.UNKNOWN.withComputer(computer).withOffers(offers);
    }

    /** Whether the host itself meets a need. One that it does not meet, although it has the VM, is misread. */
    boolean meets(Need need) {
        return need.anyOf().stream().anyMatch(abilities().offers().getOrDefault(need.kind(), Set.of())::contains);
    }
}
