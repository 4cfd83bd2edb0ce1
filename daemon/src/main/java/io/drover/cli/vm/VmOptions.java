package io.drover.cli.vm;

import static io.drover.model.vm.VmSpec.SETTINGS;

import io.drover.cli.command.Choices;
import io.drover.cli.command.SettingArguments;
import io.drover.config.Section;
import io.drover.config.ValueKind;
import io.drover.model.settings.SettingDefinition;
import io.drover.model.vm.Priority;
import io.drover.platform.messages.SettingFields;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.Disk;
import io.drover.proto.v1.MachineSpec;
import io.drover.proto.v1.VmSpec;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.InputFile;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code drover vm add} that describe a VM. An option overrides the same key in the file. */
final class VmOptions {
    private static final ValueKind<Disk> DISK = new ValueKind<>(
            "PATH or PATH:FORMAT, where FORMAT is raw, qcow2 or vhdx", Disk.getDefaultInstance(), VmOptions::disk);

    /** Keys that are for people. */
    private static final List<String> REMARKS = List.of("notes", "comment", "description", "remarks");

    /** As Get-ClusterGroup gives them. */
    private static final Map<String, String> WINDOWS_PRIORITIES =
            Map.of("3000", "high", "2000", "medium", "1000", "low", "0", "no-auto-start");

    @Option(
            names = "-f",
            paramLabel = "FILE",
            description = "A file with options and settings. Use YAML with one document or list item per VM,"
                    + " or CSV with one row per VM.")
    private @Nullable Path file;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            description = "The VM's memory, such as 4GiB; at least 1MiB. Default: as configured on the host.")
    private String memory = "";

    @Option(
            names = "--protection",
            paramLabel = "LEVEL",
            description = "The protection level: monitor-only, migration-only or highly-available."
                    + " Default: highly-available if the VM can fail over, otherwise migration-only.")
    private String protectionLevel = "";

    @Option(
            names = "--adopt",
            description = "Adopt a role from a Windows failover cluster, with its priority, owners and"
                    + " anti-affinity. The VM keeps running.")
    private boolean takeOver;

    @Option(names = "--cpus", paramLabel = "N", description = "The number of virtual processors.")
    private String cpus = "";

    @Option(
            names = "--disk",
            paramLabel = "PATH[:FORMAT]",
            converter = Choices.DiskOption.class,
            description = "A disk's path on the hosts, and optionally its format: raw, qcow2 or vhdx. May be repeated.")
    private List<Disk> disks = List.of();

    @Option(
            names = "--network",
            paramLabel = "SWITCH",
            description = "A virtual switch, or a Linux bridge for QEMU. May be repeated.")
    private List<String> networks = List.of();

    @Option(
            names = "--mac",
            paramLabel = "ADDRESS",
            description = "QEMU: the MAC address for each --network, in the same order. Default: a generated address.")
    private List<String> macAddresses = List.of();

    @Option(
            names = "--machine",
            paramLabel = "TYPE",
            description = "QEMU: a versioned machine type, such as pc-q35-7.2. Default: pc-i440fx-7.2.")
    private String machineType = "";

    @Option(
            names = "--processor",
            paramLabel = "MODEL",
            description = "QEMU: a processor model that all possible owners support."
                    + " Default: Nehalem, which is x86-64-v2.")
    private String processor = "";

    @Option(names = "--firmware", paramLabel = "KIND", description = "QEMU: bios or uefi. Default: bios.")
    private String firmware = "";

    @Option(
            names = "--disk-bus",
            paramLabel = "BUS",
            description = "QEMU: virtio, or ide for a guest without virtio drivers. Default: virtio.")
    private String diskBus = "";

    @Option(
            names = "--priority",
            paramLabel = "PRIORITY",
            description = "The priority for starting and migrating the VM: high, medium, low or no-auto-start.")
    private String priority = "";

    @Option(
            names = "--preferred",
            paramLabel = "NODE",
            description = "A preferred owner. May be repeated, in order of preference.")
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

    @Option(
            names = "--failback",
            paramLabel = "MODE",
            description = "Whether the VM moves back to a host that returns to service: immediate, policy or none.")
    private String failback = "";

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "The host to start the VM on. Default: the best available host."
                    + " With --all: add only the VMs on this host.")
    private String node = "";

    @Option(
            names = "--state",
            paramLabel = "STATE",
            converter = Choices.State.class,
            description = "The desired state: running or off. Default: the VM's current state, or running if"
                    + " you specify --memory.")
    private @Nullable DesiredState state;

    @Option(
            names = "--confirmed-off",
            description = {
                "Confirm that the VM is not running on any host.",
                "This is needed only while a host that might be running the VM is unresponsive." + " Requires --reason."
            })
    private boolean confirmedOff;

    @Option(
            names = "--max-restarts",
            paramLabel = "N",
            description = "The maximum number of restarts on the same host within failover.restartWindow.")
    private String maxRestarts = "";

    @Option(names = "--no-live", description = "Mark the VM as unable to live migrate.")
    private boolean noLive;

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            completionCandidates = VmSetCommand.Completions.class,
            description = "Any setting that 'drover vm set --help' lists; may be repeated.")
    private List<String> assignments = List.of();

    /**
     * What the options and one entry of the file say.
     *
     * @param names those that the entry gives
     * @param request without a name
     * @param memory as it was written
     */
    record Described(List<String> names, AddVmRequest request, String memory) {}

    /** Returns a description for each entry of the file, or one if there is no file. */
    List<Described> describe() {
        try {
            Map<String, String> given = settings();
            return file == null
                    ? List.of(describe(given, Section.empty()))
                    : InputFile.readEach(file, "the options of a VM", entry -> describe(given, entry));
        } catch (IllegalArgumentException e) {
            throw CommandException.of(ExitCode.USAGE, String.valueOf(e.getMessage()), "", "see: drover vm add --help");
        }
    }

    private Described describe(Map<String, String> given, Section entry) {
        // Get-VM gives each VM's name and GUID twice, beside seventy properties that its host says better.
        boolean isExport = entry.isWritten("VMName") && entry.isWritten("VMId");
        Map<String, String> settings = new LinkedHashMap<>(given);
        for (SettingDefinition setting : SETTINGS.all()) {
            fillIn(settings, entry, setting.name(), setting);
        }
        fillIn(settings, entry, "preferred", SETTINGS.named("preferredOwners"));
        fillIn(settings, entry, "protection", SETTINGS.named("care"));
        fillIn(settings, entry, "possible", SETTINGS.named("possibleOwners"));
        if (entry.optional("no-live", ValueKind.TRUTH, false)) {
            settings.putIfAbsent("liveMigratable", "false");
        }
        VmSpec spec = specification(settings, entry);
        if (isExport) {
            spec = spec.toBuilder()
                    .setHypervisorId(entry.required("VMId", ValueKind.TEXT))
                    .build();
        }
        AddVmRequest.Builder request = AddVmRequest.newBuilder()
                .setSpec(spec)
                .setNode(or(node, entry, "node"))
                .setConfirmedOff(confirmedOff)
                .setTakeOver(takeOver);
        Optional<DesiredState> inFile = isExport ? Optional.empty() : stateIn(entry);
        Optional.ofNullable(state)
                .or(() -> inFile)
                .or(() ->
                        Optional.of(DesiredState.DESIRED_STATE_RUNNING).filter(running -> given.containsKey("memory")))
                .ifPresent(request::setDesired);
        List<String> names = entry.oneOrMore("name", ValueKind.TEXT);
        if (!isExport) {
            REMARKS.stream().filter(entry::isWritten).forEach(entry::has);
            entry.finish();
        }
        return new Described(names, request.build(), settings.getOrDefault("memory", ""));
    }

    /** A VM that is saved or paused stays as it is. */
    private static Optional<DesiredState> stateIn(Section entry) {
        return entry.optional("state", ValueKind.oneOf("running", "off", "saved", "paused"))
                .filter(word -> word.equals("running") || word.equals("off"))
                .map(new Choices.State()::convert);
    }

    private static ValueKind<String> kindOf(SettingDefinition setting) {
        ValueKind<String> kind = ValueKind.of(setting);
        return setting.type() != Priority.class
                ? kind
                : new ValueKind<>(
                        kind.expected(),
                        kind.standIn(),
                        text -> kind.reader().apply(WINDOWS_PRIORITIES.getOrDefault(text, text)));
    }

    private static void fillIn(Map<String, String> settings, Section entry, String key, SettingDefinition setting) {
        List<String> texts = setting.isList()
                ? entry.oneOrMore(key, ValueKind.of(setting))
                : entry.optional(key, kindOf(setting)).stream().toList();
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

    /** Returns the settings that options give, as text by name. */
    private Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>();
        SettingArguments.of(assignments)
                .forEach((written, text) -> settings.put(SETTINGS.named(written).name(), text));
        Map.of(
                        "memory",
                        memory,
                        "care",
                        protectionLevel,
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
        return settings;
    }

    private VmSpec specification(Map<String, String> settings, Section entry) {
        SettingFields fields = new SettingFields(SETTINGS, VmSpec.getDescriptor());
        Map<String, Object> values = fields.defaults();
        values.putAll(SETTINGS.parse(settings));
        VmSpec.Builder spec = fields.write(values, VmSpec.newBuilder())
                .addAllDisks(or(disks, entry.oneOrMore("disk", DISK)))
                .addAllNetworks(or(networks, entry.oneOrMore("network", ValueKind.TEXT)))
                .setBootImage(or(bootImage, entry, "boot-image"))
                .setHypervisorId(or(hypervisorId, entry, "hypervisor-id"));
        MachineSpec machine = MachineSpec.newBuilder()
                .setType(or(machineType, entry, "machine"))
                .setProcessor(or(processor, entry, "processor"))
                .setFirmware(or(firmware, entry, "firmware"))
                .setDiskBus(or(diskBus, entry, "disk-bus"))
                .addAllMacAddresses(or(macAddresses, entry.oneOrMore("mac", ValueKind.TEXT)))
                .build();
        return (machine.equals(MachineSpec.getDefaultInstance()) ? spec : spec.setMachine(machine)).build();
    }

    private static Disk disk(String text) {
        try {
            return new Choices.DiskOption().convert(text);
        } catch (TypeConversionException e) {
            throw new IllegalArgumentException("'" + text + "' is not a disk", e);
        }
    }
}
