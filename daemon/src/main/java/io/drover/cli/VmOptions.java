package io.drover.cli;

import static io.drover.model.VmSpec.SETTINGS;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.ExitCode;
import io.drover.cli.shell.InputFile;
import io.drover.config.Section;
import io.drover.config.ValueKind;
import io.drover.model.FeatureLevel;
import io.drover.model.SettingDefinition;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.model.text.SizeText;
import io.drover.platform.messages.SettingFields;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.Disk;
import io.drover.proto.v1.MachineSpec;
import io.drover.proto.v1.VmSpec;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code drover vm add} that describe a VM. An option overrides the same key in the file. */
final class VmOptions {
    private static final ValueKind<Disk> DISK = new ValueKind<>(
            "PATH or PATH:FORMAT, where FORMAT is raw, qcow2 or vhdx", Disk.getDefaultInstance(), VmOptions::disk);

    @Option(names = "-f", paramLabel = "FILE", description = "YAML file with options and settings.")
    private @Nullable Path file;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            description = "Memory, such as 4GiB; at least 1MiB. Default: what its host says.")
    private String memory = "";

    @Option(
            names = "--care",
            paramLabel = "DEGREE",
            description = "watched, moved or protected. Default: protected if it can fail over, else moved.")
    private String care = "";

    @Option(
            names = "--take-over",
            description = "Take a role out of its Windows failover cluster, with its priority, owners and"
                    + " anti-affinity. The guest runs on.")
    private boolean takeOver;

    @Option(names = "--cpus", paramLabel = "N", description = "The setting cpus.")
    private String cpus = "";

    @Option(
            names = "--disk",
            paramLabel = "PATH[:FORMAT]",
            converter = Choices.DiskOption.class,
            description = "A disk as the hosts see it, raw, qcow2 or vhdx; may be repeated.")
    private List<Disk> disks = List.of();

    @Option(
            names = "--network",
            paramLabel = "SWITCH",
            description = "A virtual switch, on QEMU a Linux bridge; may be repeated.")
    private List<String> networks = List.of();

    @Option(
            names = "--mac",
            paramLabel = "ADDRESS",
            description = "QEMU: the MAC address for each --network, in their order. Default: a new one.")
    private List<String> macAddresses = List.of();

    @Option(
            names = "--machine",
            paramLabel = "TYPE",
            description = "QEMU: a versioned machine type, such as pc-q35-7.2. Default: pc-i440fx-7.2.")
    private String machineType = "";

    @Option(
            names = "--processor",
            paramLabel = "MODEL",
            description = "QEMU: a processor model that all its hosts have. Default: Nehalem, which is x86-64-v2.")
    private String processor = "";

    @Option(names = "--firmware", paramLabel = "KIND", description = "QEMU: bios or uefi. Default: bios.")
    private String firmware = "";

    @Option(
            names = "--disk-bus",
            paramLabel = "BUS",
            description = "QEMU: virtio, or ide for a guest without virtio drivers. Default: virtio.")
    private String diskBus = "";

    @Option(names = "--priority", paramLabel = "PRIORITY", description = "The setting priority.")
    private String priority = "";

    @Option(names = "--preferred", paramLabel = "NODE", description = "A preferred owner, best first; may be repeated.")
    private List<String> preferred = List.of();

    @Option(
            names = "--possible",
            paramLabel = "NODE",
            description = "A possible owner; may be repeated. Default: any node.")
    private List<String> possible = List.of();

    @Option(names = "--boot-image", paramLabel = "PATH", description = "Floppy image that a QEMU guest boots from.")
    private String bootImage = "";

    @Option(names = "--hypervisor-id", paramLabel = "ID", description = "The VM's GUID in Hyper-V.")
    private String hypervisorId = "";

    @Option(names = "--failback", paramLabel = "MODE", description = "The setting failback.")
    private String failback = "";

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "Where to start it; with --all, whose VMs to add. Default: wherever it fits best.")
    private String node = "";

    @Option(
            names = "--state",
            paramLabel = "STATE",
            converter = Choices.State.class,
            description = "running or off. Default: as it is; running with --memory.")
    private @Nullable DesiredState state;

    @Option(
            names = "--confirmed-off",
            description = {
                "You have made sure that no host runs it.",
                "Only asked for while a host that may run it does not answer. Needs --reason."
            })
    private boolean confirmedOff;

    @Option(names = "--max-restarts", paramLabel = "N", description = "The setting maxRestarts.")
    private String maxRestarts = "";

    @Option(names = "--no-live", description = "It cannot move without being stopped.")
    private boolean noLive;

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            completionCandidates = VmSetCommand.Completions.class,
            description = "Any setting that 'drover vm set --help' lists; may be repeated.")
    private List<String> assignments = List.of();

    /** The settings that are given, as text by name. */
    private final Map<String, String> settings = new LinkedHashMap<>();

    private List<String> namesInFile = List.of();

    /** Returns the names that the file gives, once the {@link #request} has been made. */
    List<String> namesInFile() {
        return namesInFile;
    }

    /** Returns the request for these options, without a name. */
    AddVmRequest request(ClusterClient client, Consumer<String> warnings) {
        VmSpec spec = specification();
        warn(client, spec, warnings);
        AddVmRequest.Builder request = AddVmRequest.newBuilder()
                .setSpec(withMachine(spec, client))
                .setNode(node)
                .setConfirmedOff(confirmedOff)
                .setTakeOver(takeOver);
        if (state != null) {
            request.setDesired(state);
        } else if (spec.getMemory() > 0) {
            request.setDesired(DesiredState.DESIRED_STATE_RUNNING);
        }
        return request.build();
    }

    private void warn(ClusterClient client, VmSpec spec, Consumer<String> warnings) {
        SizeText.warning(settings.getOrDefault("memory", ""), SizeText.Gb.BINARY)
                .ifPresent(warnings);
        Set<String> owners = new TreeSet<>(spec.getPossibleOwnersList());
        owners.addAll(spec.getPreferredOwnersList());
        List<String> nodes = owners.isEmpty() ? List.of() : Lookup.nodeNames(client.status());
        owners.stream()
                .filter(owner ->
                        !nodes.isEmpty() && NameMatch.ofNode(owner, nodes).isEmpty())
                .forEach(owner ->
                        warnings.accept("owner '" + owner + "' is not in the cluster" + NearMiss.hint(owner, nodes)));
    }

    /** Takes from the file whatever no option has given. */
    private Section fillIn(Section root) {
        for (SettingDefinition setting : SETTINGS.all()) {
            fillIn(root, setting.name(), setting);
        }
        fillIn(root, "preferred", SETTINGS.named("preferredOwners"));
        fillIn(root, "possible", SETTINGS.named("possibleOwners"));
        if (root.optional("no-live", ValueKind.TRUTH, false)) {
            settings.putIfAbsent("liveMigratable", "false");
        }
        disks = or(disks, root.oneOrMore("disk", DISK));
        networks = or(networks, root.oneOrMore("network", ValueKind.TEXT));
        macAddresses = or(macAddresses, root.oneOrMore("mac", ValueKind.TEXT));
        machineType = or(machineType, root, "machine");
        processor = or(processor, root, "processor");
        firmware = or(firmware, root, "firmware");
        diskBus = or(diskBus, root, "disk-bus");
        bootImage = or(bootImage, root, "boot-image");
        hypervisorId = or(hypervisorId, root, "hypervisor-id");
        node = or(node, root, "node");
        namesInFile = root.oneOrMore("name", ValueKind.TEXT);
        Optional<DesiredState> desired =
                root.optional("state", ValueKind.oneOf("running", "off")).map(new Choices.State()::convert);
        state = state != null ? state : desired.orElse(null);
        root.finish();
        return root;
    }

    private void fillIn(Section root, String key, SettingDefinition setting) {
        List<String> texts = setting.isList()
                ? root.oneOrMore(key, ValueKind.of(setting))
                : root.optional(key, ValueKind.of(setting)).stream().toList();
        if (!texts.isEmpty()) {
            settings.putIfAbsent(setting.name(), String.join(",", texts));
        }
    }

    private static <T> List<T> or(List<T> option, List<T> inFile) {
        return option.isEmpty() ? inFile : option;
    }

    private static String or(String option, Section root, String key) {
        String inFile = root.optional(key, ValueKind.TEXT, "");
        return option.isEmpty() ? inFile : option;
    }

    private void collectSettings() {
        SettingArguments.of(assignments)
                .forEach((written, text) -> settings.put(SETTINGS.named(written).name(), text));
        Map.of(
                        "memory",
                        memory,
                        "care",
                        care,
                        "cpus",
                        cpus,
                        "priority",
                        priority,
                        "failback",
                        failback,
                        "maxRestarts",
                        maxRestarts,
                        "preferredOwners",
                        String.join(",", new LinkedHashSet<>(preferred)),
                        "possibleOwners",
                        String.join(",", new LinkedHashSet<>(possible)),
                        "liveMigratable",
                        noLive ? "false" : "")
                .forEach((setting, text) -> {
                    if (!text.isEmpty() && settings.put(setting, text) != null) {
                        throw new IllegalArgumentException(setting + " is given twice (expected: its option or --set)");
                    }
                });
    }

    private VmSpec specification() {
        SettingFields fields = new SettingFields(SETTINGS, VmSpec.getDescriptor());
        Map<String, Object> values = fields.defaults();
        // Unless it is given, the cluster chooses the most that the VM can have.
        values.remove("care");
        try {
            collectSettings();
            if (file != null) {
                InputFile.read(file, "the options of a VM", this::fillIn);
            }
            values.putAll(SETTINGS.parse(settings));
        } catch (IllegalArgumentException e) {
            throw CommandException.of(ExitCode.USAGE, String.valueOf(e.getMessage()), "", "see: drover vm add --help");
        }
        return fields.write(values, VmSpec.newBuilder())
                .addAllDisks(disks)
                .addAllNetworks(networks)
                .setBootImage(bootImage)
                .setHypervisorId(hypervisorId)
                .build();
    }

    /** Without options, a guest that boots from a disk gets the default machine as soon as the cluster can store it. */
    private VmSpec withMachine(VmSpec spec, ClusterClient client) {
        MachineSpec machine = MachineSpec.newBuilder()
                .setType(machineType)
                .setProcessor(processor)
                .setFirmware(firmware)
                .setDiskBus(diskBus)
                .addAllMacAddresses(macAddresses)
                .build();
        boolean bootsFromDisk = spec.getDisksCount() > 0 && spec.getBootImage().isEmpty();
        boolean isSent = !machine.equals(MachineSpec.getDefaultInstance())
                || (bootsFromDisk && client.status().getSettings().getFeatureLevel() >= FeatureLevel.MACHINES);
        return isSent ? spec.toBuilder().setMachine(machine).build() : spec;
    }

    private static Disk disk(String text) {
        try {
            return new Choices.DiskOption().convert(text);
        } catch (TypeConversionException e) {
            throw new IllegalArgumentException("'" + text + "' is not a disk", e);
        }
    }
}
