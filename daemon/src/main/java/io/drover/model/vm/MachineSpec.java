package io.drover.model.vm;

import io.drover.model.text.Words;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The machine that a QEMU guest sees. It is on record, so that no move, failover or upgrade of a host changes it.
 *
 * @param type a versioned machine type of QEMU
 * @param processor QEMU's name of a processor model
 * @param macAddresses in lower case; one for each of the VM's networks once the VM is added
 */
@RecordBuilder
public record MachineSpec(String type, String processor, Firmware firmware, DiskBus diskBus, List<String> macAddresses)
        implements MachineSpecBuilder.With {
    /** The most network cards of a guest. */
    public static final int CARDS_MAX = 8;

    private static final Pattern TYPE = Pattern.compile("pc-(i440fx|q35)-([0-9]{1,2}\\.[0-9]{1,2}|rhel[0-9.]{3,8})");
    private static final Pattern PROCESSOR = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final Pattern UNICAST = Pattern.compile("[0-9a-f][02468ace](:[0-9a-f]{2}){5}");

    /** These models differ from host to host. */
    private static final Set<String> UNSTABLE_PROCESSORS = Set.of("host", "max", "base");

    /** Its processor is the oldest with x86-64-v2, which current distributions need and hosts since 2011 have. */
    public static final MachineSpec DEFAULT =
            new MachineSpec("pc-i440fx-7.2", "Nehalem", Firmware.BIOS, DiskBus.VIRTIO, List.of());

    /** How the guest boots. */
    public enum Firmware {
        BIOS,
        UEFI
    }

    /** How the guest's disks are attached. */
    public enum DiskBus {
        VIRTIO,
        IDE
    }

    /**
     * Checks the values, which become part of a command line.
     *
     * @throws IllegalArgumentException if one is malformed
     */
    public MachineSpec {
        require(TYPE.matcher(type).matches(), "machine type", type, "one with a version, such as pc-q35-7.2");
        require(
                PROCESSOR.matcher(processor).matches() && !UNSTABLE_PROCESSORS.contains(processor),
                "processor",
                processor,
                "a model that is the same on every host, such as Nehalem or EPYC");
        macAddresses = macAddresses.stream().map(MachineSpec::macAddress).toList();
        require(
                Set.copyOf(macAddresses).size() == macAddresses.size(),
                "MAC addresses",
                String.join(", ", macAddresses),
                "each once");
    }

    /**
     * Reads a machine from words. An empty one stands for the default.
     *
     * @throws IllegalArgumentException if one is malformed
     */
    public static MachineSpec of(
            String type, String processor, String firmware, String diskBus, List<String> macAddresses) {
        return new MachineSpec(
                type.isEmpty() ? DEFAULT.type : type.toLowerCase(Locale.ROOT),
                processor.isEmpty() ? DEFAULT.processor : processor,
                firmware.isEmpty() ? DEFAULT.firmware : constant("firmware", firmware, Firmware.values()),
                diskBus.isEmpty() ? DEFAULT.diskBus : constant("disk bus", diskBus, DiskBus.values()),
                macAddresses);
    }

    private static <E extends Enum<E>> E constant(String what, String text, E[] known) {
        return Stream.of(known)
                .filter(each -> each.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> malformed(what, text, String.join(" or ", Words.of(known))));
    }

    /** Accepts the notations of Linux, Windows and Hyper-V. */
    private static String macAddress(String text) {
        String address = text.toLowerCase(Locale.ROOT).replaceAll("[:-]", "").replaceAll("(..)(?=.)", "$1:");
        require(
                UNICAST.matcher(address).matches() && !address.equals("00:00:00:00:00:00"),
                "MAC address",
                text,
                "a unicast address, such as 52:54:00:12:34:56");
        return address;
    }

    private static void require(boolean isRight, String what, String value, String expected) {
        if (!isRight) {
            throw malformed(what, value, expected);
        }
    }

    private static IllegalArgumentException malformed(String what, String value, String expected) {
        return new IllegalArgumentException(what + " '" + value + "' (expected: " + expected + ")");
    }
}
