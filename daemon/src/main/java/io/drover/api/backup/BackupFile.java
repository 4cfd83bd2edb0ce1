package io.drover.api.backup;

import com.google.protobuf.TextFormat;
import io.drover.model.settings.LeaseTerms;
import io.drover.platform.files.PrivateFiles;
import io.drover.platform.files.SharedFiles;
import io.drover.proto.v1.Backup;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.DrainStatus;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.VmStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** A backup as text: a line with the format's version and a checksum, then Protocol Buffers' text format in ASCII. */
public final class BackupFile {
    private static final int VERSION = 1;
    private static final Pattern HEADER =
            Pattern.compile("[^#]{0,3}# Drover backup, format (\\d{1,9}), checksum (\\w+)\\h*[\r\n]");
    private static final int HEADER_BYTES_MAX = 4096;

    /** Twice the size of 40,000 VMs with a few disks each. */
    private static final long BYTES_MAX = 48L << 20;

    private BackupFile() {}

    /** Takes a backup from a coordinator's answers. */
    public static Backup of(GetStatusResponse status, GetConfigResponse config) {
        Backup.Builder backup = Backup.newBuilder()
                .setCluster(status.getCluster())
                .setFeatureLevel(status.getSettings().getFeatureLevel());
        for (NodeStatus node : status.getNodesList()) {
            if (!node.getWitness()) {
                backup.addNodes(node.getName());
            }
            if (isDrained(node)) {
                backup.addPausedNodes(node.getName());
            }
        }
        config.getSettingsList().stream()
                // It follows from lease.duration, and older versions do not know it.
                .filter(setting -> !setting.getName().equals("lease.blip"))
                .filter(setting -> !setting.getValue().equals(setting.getDefaultValue()))
                .forEach(setting -> backup.putSettings(setting.getName(), setting.getValue()));
        config.getRulesList().forEach(rule -> backup.addRules(rule.getRule()));
        backup.addAllRacks(config.getRacksList());
        backup.addAllIntegrations(config.getIntegrationsList());
        for (VmStatus vm : status.getVmsList()) {
            backup.addVms(vm.getSpec());
            if (vm.getDesired() == DesiredState.DESIRED_STATE_OFF) {
                backup.addStoppedVms(vm.getName());
            }
        }
        return backup.build();
    }

    /**
     * Returns the saved settings that nobody has changed in the cluster. That includes the lease with which a Hyper-V
     * cluster starts. Both arguments lack the settings that have their default, and an empty value restores that.
     *
     * @param isLost whether the database was lost, so that the present values are only those with which a cluster starts
     */
    public static Map<String, String> settingsToRestore(
            Map<String, String> saved, Map<String, String> present, boolean isLost) {
        Map<String, String> wanted = new TreeMap<>(saved);
        wanted.entrySet()
                .removeIf(setting ->
                        isLost ? present.entrySet().contains(setting) : present.containsKey(setting.getKey()));
        Map<String, String> initial = LeaseTerms.SET_FOR_HYPERV;
        boolean hasOwnLease = initial.keySet().stream().anyMatch(saved::containsKey)
                && !saved.entrySet().containsAll(initial.entrySet());
        if (hasOwnLease && (isLost || present.entrySet().containsAll(initial.entrySet()))) {
            initial.keySet().forEach(name -> wanted.put(name, saved.getOrDefault(name, "")));
        }
        return wanted;
    }

    /** Returns whether the node was drained and not resumed. Its state alone does not say so while its host is off. */
    public static boolean isDrained(NodeStatus node) {
        return node.getState() == NodeState.NODE_STATE_PAUSED
                || node.getDrainStatus() != DrainStatus.DRAIN_STATUS_NOT_INITIATED;
    }

    /** Returns the text of a backup's file. */
    public static String text(Backup backup) {
        String body = TextFormat.printer().printToString(backup);
        return "# Drover backup, format " + VERSION + ", checksum " + checksum(body) + "\n" + body;
    }

    /** Replaces a file atomically, once the new one has been read back. */
    public static void write(Path file, Backup backup) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".unchecked");
        try {
            PrivateFiles.write(next, text(backup));
            if (!read(next).equals(backup)) {
                throw new IOException("it does not read back as it was written");
            }
            SharedFiles.replace(next, file);
            SharedFiles.syncNameOf(file);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    /** Reads a file, whatever line ends or encoding a copy has given it. The message of a failure names the cause. */
    public static Backup read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > BYTES_MAX) {
            throw new IOException("it is not a file of at most 48 MiB");
        }
        Matcher header = HEADER.matcher(beginning(file));
        if (!header.lookingAt()) {
            throw new IOException("it does not begin with '# Drover backup'");
        } else if (Integer.parseInt(header.group(1)) != VERSION) {
            throw new IOException("it has format " + header.group(1) + ", which needs a newer Drover");
        }
        // A damaged file is refused before any of it is kept in memory.
        CRC32C sum = new CRC32C();
        int length = BackupBody.read(file, sum::update);
        String found = Long.toHexString(sum.getValue());
        if (!header.group(2).equals(found)) {
            throw new IOException("it was cut off, damaged or edited: its checksum is now " + found);
        }
        StringBuilder body = new StringBuilder(length);
        BackupBody.read(file, character -> body.append((char) character));
        return TextFormat.parse(body, Backup.class);
    }

    private static String beginning(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(HEADER_BYTES_MAX), StandardCharsets.ISO_8859_1).replace("\0", "");
        }
    }

    private static String checksum(String body) {
        CRC32C sum = new CRC32C();
        sum.update(body.strip().getBytes(StandardCharsets.US_ASCII));
        return Long.toHexString(sum.getValue());
    }
}
