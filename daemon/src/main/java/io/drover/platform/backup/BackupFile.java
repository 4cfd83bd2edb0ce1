package io.drover.platform.backup;

import com.google.protobuf.TextFormat;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.settings.OldDefaults;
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
import java.io.Reader;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** A backup as text: a line with the format's version and a checksum, then Protocol Buffers' text format in ASCII. */
public final class BackupFile {
    private static final int VERSION = 1;
    private static final Pattern HEADER =
            Pattern.compile("# Drover backup, format (\\d{1,9}), checksum (\\w+)\\h*[\r\n]");
    private static final int HEADER_LENGTH_MAX = 4096;

    /** Twice the size of 40,000 VMs with a few disks each. */
    private static final long BYTES_MAX = 48L << 20;

    private BackupFile() {}

    /** Takes a backup from a coordinator's answers. */
    public static Backup of(GetStatusResponse status, GetConfigResponse config) {
        Backup.Builder backup = Backup.newBuilder().setCluster(status.getCluster());
        for (NodeStatus node : status.getNodesList()) {
            if (node.getName().equals(status.getCoordinator())) {
                backup.setRelease(node.getVersion());
            }
            if (!node.getWitness()) {
                backup.addNodes(node.getName());
            }
            if (isDrained(node)) {
                backup.addPausedNodes(node.getName());
            }
        }
        config.getSettingsList().stream()
                // It follows from lease.duration.
                .filter(setting -> !setting.getName().equals("lease.blip"))
                .forEach(setting -> backup.putSettings(setting.getName(), setting.getValue()));
        config.getRulesList().forEach(rule -> backup.addRules(rule.getRule()));
        backup.addAllRacks(config.getRacksList());
        backup.addAllIntegrations(config.getIntegrationsList());
        for (VmStatus vm : status.getVmsList()) {
            if (vm.getUnconfigured()) {
                // The cluster finds such a role again by itself.
                continue;
            }
            backup.addVms(vm.getSpec());
            if (vm.getDesired() == DesiredState.DESIRED_STATE_OFF) {
                backup.addStoppedVms(vm.getName());
            }
        }
        return backup.build();
    }

    /**
     * Returns the saved settings that differ from the present ones, unless somebody has changed those. A backup of an
     * earlier release does not bring its old defaults back.
     *
     * @param isLost whether the database was lost, so that the present values are only those with which a cluster starts
     * @throws IllegalArgumentException if a saved name or value is wrong
     */
    public static Map<String, String> settingsToRestore(Backup backup, Backup now, boolean isLost) {
        ClusterSettings present = ClusterSettings.DEFAULTS.with(now.getSettingsMap());
        ClusterSettings saved = ClusterSettings.DEFAULTS.with(backup.getSettingsMap());
        Map<String, String> wanted = new TreeMap<>(ClusterSettings.SETTINGS.differences(
                backup.getRelease().isEmpty() ? OldDefaults.allReplaced(saved, present) : saved, present));
        if (!isLost) {
            boolean isHyperv = now.getSettingsMap().entrySet().containsAll(LeaseTerms.SET_FOR_HYPERV.entrySet());
            wanted.keySet()
                    .removeAll(ClusterSettings.SETTINGS
                            .differences(present, ClusterSettings.initial(isHyperv, Map.of()))
                            .keySet());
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

    /** Reads a file, whatever line ends a copy has given it, also in UTF-16. The message of a failure names the cause. */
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
        try (Reader in = new YamlUnicodeReader(Files.newInputStream(file))) {
            CharBuffer text = CharBuffer.allocate(HEADER_LENGTH_MAX);
            in.read(text);
            return text.flip().toString();
        } catch (CharacterCodingException e) {
            throw new IOException("it is not text in UTF-8, or in UTF-16 with a byte order mark", e);
        }
    }

    private static String checksum(String body) {
        CRC32C sum = new CRC32C();
        sum.update(body.strip().getBytes(StandardCharsets.US_ASCII));
        return Long.toHexString(sum.getValue());
    }
}
