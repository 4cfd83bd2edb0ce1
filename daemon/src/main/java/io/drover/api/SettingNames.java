package io.drover.api;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import io.drover.coordination.codec.SettingsCodec;
import io.drover.coordination.codec.Times;
import io.drover.model.ClusterSettings;
import io.drover.model.text.DurationText;
import io.drover.model.text.NearMiss;
import io.drover.model.text.RateText;
import io.drover.model.text.SizeText;
import io.drover.model.text.Words;
import io.drover.proto.v1.ClusterSettingsRecord;
import io.drover.proto.v1.Setting;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads and writes cluster settings as text, by name. A name is the field's path in the settings message. */
public final class SettingNames {
    /** Each setting's meaning and allowed values, by name. */
    private static final Map<String, String> MEANINGS = meanings();

    private SettingNames() {}

    /** Returns all current settings. Each value is text that is also valid as input. */
    public static List<Setting> of(ClusterSettings settings) {
        ClusterSettingsRecord now = SettingsCodec.toProto(settings);
        ClusterSettingsRecord usual = SettingsCodec.toProto(ClusterSettings.DEFAULTS);
        List<Setting> all = new ArrayList<>();
        MEANINGS.forEach((name, meaning) -> all.add(Setting.newBuilder()
                .setName(name)
                .setValue(get(now, name))
                .setDefaultValue(get(usual, name))
                .setMeaning(meaning)
                .build()));
        return all;
    }

    /**
     * Returns the settings with the given changes.
     *
     * @param values the new values by name; an empty value means the default
     * @throws IllegalArgumentException if a setting is unknown or its value is invalid
     */
    public static ClusterSettings with(ClusterSettings settings, Map<String, String> values) {
        ClusterSettingsRecord usual = SettingsCodec.toProto(ClusterSettings.DEFAULTS);
        ClusterSettingsRecord.Builder next = SettingsCodec.toProto(settings).toBuilder();
        Set<String> given = new HashSet<>();
        values.forEach((written, value) -> {
            String name = Words.find(written, MEANINGS.keySet())
                    .orElseThrow(() -> new IllegalArgumentException("setting '" + written + "': unknown"
                            + NearMiss.hint(written, MEANINGS.keySet()) + " (expected: one of "
                            + String.join(", ", MEANINGS.keySet()) + ")"));
            if (!given.add(name)) {
                throw new IllegalArgumentException(name + " is given twice (expected: each setting once)");
            }
            String meaning = MEANINGS.get(name);
            try {
                set(next, name, value.isBlank() ? get(usual, name) : value.strip());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(name + ": " + e.getMessage() + " (" + meaning + ")", e);
            }
        });
        ClusterSettingsRecord asked = next.build();
        ClusterSettings taken = SettingsCodec.fromProto(asked);
        checkLimits(asked, SettingsCodec.toProto(taken));
        return taken;
    }

    /** Stored values are clamped when read, but requested values must already be in range. */
    private static void checkLimits(ClusterSettingsRecord asked, ClusterSettingsRecord taken) {
        MEANINGS.forEach((name, meaning) -> {
            if (!get(asked, name).equals(get(taken, name))) {
                throw new IllegalArgumentException(name + ": " + get(asked, name)
                        + " is out of range; the nearest value is " + get(taken, name) + " (" + meaning + ")");
            }
        });
    }

    private static Map<String, String> meanings() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("migrationsPerNode", "migrations that one node takes part in at a time, in and out; 1 to 100");
        all.put("migrationsPerCluster", "migrations in the whole cluster at a time; 1 to 1000");
        all.put("attemptsPerStep", "tries of a move before it counts as failed; 1 to 100");
        all.put("retryDelay", "wait before the second try; doubles, up to 60s");
        all.put("operationsKept", "how long a finished operation is kept");
        all.put("migrationBandwidth", "limit of one migration, bytes a second, such as 100MiB; 0: none");
        all.put("downtimeLimit", "longest blackout that a live migration may aim at");
        all.put("migrationTimeout", "longest time that one live migration may take");
        all.put("shutdownTimeout", "how long a guest has to shut down before it is turned off");
        all.put(
                "lease.duration",
                "length of the lease that a voter grants with each renewal; at least four times" + " lease.renewEvery");
        all.put("lease.renewEvery", "time between two renewals");
        all.put("lease.pauseBefore", "how long before its lease expires a node begins to pause its VMs");
        all.put("lease.keepPaused", "how long after the end a paused VM is kept for a resume without a restart");
        all.put("lease.killTime", "the longest that turning a VM off by force may take");
        all.put("lease.granularity", "added to every wait, for timers that fire late");
        all.put("lease.driftPpm", "how far a monotonic clock may run from real time, in millionths; 0 to 100000");
        all.put("failover.failback", "whether VMs return to a node that they prefer: immediate, policy or none");
        all.put(
                "failover.shutdownPolicy",
                "what happens to a node's VMs when its host shuts down: drain, freeze or failover");
        all.put(
                "failover.suspectAfter",
                "a node is suspected after this long without a report or a renewal; at least 500ms");
        all.put("failover.startsPerNode", "VMs that are starting on one node at a time; 1 to 100");
        all.put("failover.restartWindow", "how long a failure counts against a VM's restart limits");
        all.put("failover.quarantineAfter", "departures within the window that put a node into quarantine; 0: never");
        all.put("failover.quarantineWindow", "how far back departures count");
        all.put("failover.quarantineDuration", "how long a quarantine lasts");
        all.put("placement.vmsPerNode", "the most VMs that one node is given; 1 to 1024");
        all.put("placement.cpuRatio", "the most virtual processors for each logical processor of a host; 0: no limit");
        all.put("placement.spareHosts", "host failures for which room is kept by refusing starts; 0 to 4");
        all.put(
                "placement.preempt",
                "whether VMs of lower priority are shut down for a VM that finds no room: true or false");
        all.put("placement.balance", "when memory use is evened out: off, manual or automatic");
        all.put(
                "placement.link",
                "rate of a host's migration network, such as 10Gbit, unless its rack has one; 0: unknown");
        return all;
    }

    private static String get(Message settings, String name) {
        int dot = name.indexOf('.');
        if (dot > 0) {
            Message part = (Message) settings.getField(field(settings, name.substring(0, dot)));
            return get(part, name.substring(dot + 1));
        }
        Object value = settings.getField(field(settings, name));
        if (value instanceof com.google.protobuf.Duration time) {
            return DurationText.format(Times.fromProto(time));
        } else if (value instanceof EnumValueDescriptor word) {
            return text(word);
        }
        return value instanceof Long bytes ? exact(bytes) : value.toString();
    }

    private static void set(Message.Builder settings, String name, String text) {
        int dot = name.indexOf('.');
        if (dot > 0) {
            set(settings.getFieldBuilder(field(settings, name.substring(0, dot))), name.substring(dot + 1), text);
            return;
        }
        FieldDescriptor field = field(settings, name);
        settings.setField(
                field,
                switch (field.getJavaType()) {
                    case MESSAGE -> Times.toProto(DurationText.parse(text));
                    case ENUM -> word(field.getEnumType().getValues(), text);
                    case LONG -> RateText.parse(text);
                    case BOOLEAN -> Words.truth(text);
                    default -> number(text);
                });
    }

    private static FieldDescriptor field(MessageOrBuilder message, String name) {
        return message.getDescriptorForType().getFields().stream()
                .filter(field -> field.getJsonName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static int number(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException("'" + text + "' is not a whole number from 0");
        }
        return Integer.parseInt(text);
    }

    /** Uses the human-readable form only if it is exact, so that the output can be set again. */
    private static String exact(long bytes) {
        if (bytes == 0) {
            return "0";
        }
        String text = SizeText.format(bytes);
        return SizeText.parse(text) == bytes ? text : bytes + " B";
    }

    /** Parses an enum value. The first constant means "absent" and is skipped. */
    private static EnumValueDescriptor word(List<EnumValueDescriptor> words, String text) {
        List<EnumValueDescriptor> real = words.subList(1, words.size());
        return real.stream()
                .filter(word -> Words.find(text, List.of(text(word))).isPresent())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not one of "
                        + real.stream().map(SettingNames::text).collect(Collectors.joining(", "))));
    }

    /** Strips the enum's prefix: SHUTDOWN_POLICY_DRAIN becomes {@code drain}. */
    private static String text(EnumValueDescriptor word) {
        String absent = word.getType().getValues().get(0).getName();
        return word.getName()
                .substring(absent.length() - "UNSPECIFIED".length())
                .toLowerCase(Locale.ROOT);
    }
}
