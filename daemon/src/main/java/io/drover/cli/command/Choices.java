package io.drover.cli.command;

import io.drover.model.update.Immovable;
import io.drover.proto.v1.AffinityKind;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.Disk;
import io.drover.proto.v1.DiskPlace;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.MoveKind;
import io.drover.proto.v1.RuleScope;
import java.io.File;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for options with a fixed set of values. */
public final class Choices {
    private static final Set<String> DISK_FORMATS = Set.of("raw", "qcow2", "vhdx");

    private Choices() {}

    /** Returns the known word that the text spells, or nothing. */
    private static String word(String text, String... known) {
        return io.drover.model.text.Words.find(text, List.of(known)).orElse("");
    }

    /** How VMs return to a node. */
    public static final class Failback implements ITypeConverter<FailbackMode> {
        @Override
        public FailbackMode convert(String text) {
            return switch (word(text, "immediate", "policy", "none")) {
                case "immediate" -> FailbackMode.FAILBACK_MODE_IMMEDIATE;
                case "policy" -> FailbackMode.FAILBACK_MODE_POLICY;
                case "none" -> FailbackMode.FAILBACK_MODE_NONE;
                default ->
                    throw new TypeConversionException("failback '" + text + "' (expected: immediate, policy or none)");
            };
        }
    }

    /** What a drain does with a VM that cannot leave. */
    public static final class IfImmovable implements ITypeConverter<Immovable> {
        @Override
        public Immovable convert(String text) {
            return switch (word(text, "fail", "run", "save", "shut-down")) {
                case "fail" -> Immovable.FAIL;
                case "run" -> Immovable.RUN;
                case "save" -> Immovable.SAVE;
                case "shut-down" -> Immovable.SHUT_DOWN;
                default ->
                    throw new TypeConversionException("choice '" + text + "' (expected: fail, run, save or shut-down)");
            };
        }
    }

    /** A VM's desired state. */
    public static final class State implements ITypeConverter<DesiredState> {
        @Override
        public DesiredState convert(String text) {
            return switch (word(text, "running", "off")) {
                case "running" -> DesiredState.DESIRED_STATE_RUNNING;
                case "off" -> DesiredState.DESIRED_STATE_OFF;
                default -> throw new TypeConversionException("state '" + text + "' (expected: running or off)");
            };
        }
    }

    /** Means that the kind is chosen automatically. */
    public static final MoveKind AUTO = MoveKind.MOVE_KIND_UNSPECIFIED;

    /** How a VM moves. */
    public static final class MoveType implements ITypeConverter<MoveKind> {
        @Override
        public MoveKind convert(String text) {
            return switch (word(text, "live", "quick", "restart", "auto")) {
                case "live" -> MoveKind.MOVE_KIND_LIVE;
                case "quick" -> MoveKind.MOVE_KIND_QUICK;
                case "restart" -> MoveKind.MOVE_KIND_RESTART;
                case "auto" -> AUTO;
                default ->
                    throw new TypeConversionException("type '" + text + "' (expected: live, quick, restart or auto)");
            };
        }
    }

    /** Completions for {@link MoveType}. */
    public static final class MoveTypes extends Words {
        MoveTypes() {
            super("live", "quick", "restart", "auto");
        }
    }

    /** The fallback when a VM cannot migrate live. */
    public static final class OtherwiseType implements ITypeConverter<MoveKind> {
        @Override
        public MoveKind convert(String text) {
            return switch (word(text, "quick", "restart")) {
                case "quick" -> MoveKind.MOVE_KIND_QUICK;
                case "restart" -> MoveKind.MOVE_KIND_RESTART;
                default -> throw new TypeConversionException("type '" + text + "' (expected: quick or restart)");
            };
        }
    }

    /** Completions for {@link OtherwiseType}. */
    public static final class OtherwiseTypes extends Words {
        OtherwiseTypes() {
            super("quick", "restart");
        }
    }

    /** The kind of affinity rule. */
    public static final class RuleKind implements ITypeConverter<AffinityKind> {
        @Override
        public AffinityKind convert(String text) {
            return switch (word(text, "together", "separate")) {
                case "together" -> AffinityKind.AFFINITY_KIND_TOGETHER;
                case "separate" -> AffinityKind.AFFINITY_KIND_SEPARATE;
                default -> throw new TypeConversionException("kind '" + text + "' (expected: together or separate)");
            };
        }
    }

    /** Completions for {@link RuleKind}. */
    public static final class RuleKinds extends Words {
        RuleKinds() {
            super("together", "separate");
        }
    }

    /** What a rule is about. Hosts are the default. */
    public static final class Scope implements ITypeConverter<RuleScope> {

        @Override
        public RuleScope convert(String text) {
            return switch (word(text, "host", "rack", "site")) {
                case "host" -> RuleScope.RULE_SCOPE_UNSPECIFIED;
                case "rack" -> RuleScope.RULE_SCOPE_RACK;
                case "site" -> RuleScope.RULE_SCOPE_SITE;
                default -> throw new TypeConversionException("scope '" + text + "' (expected: host, rack or site)");
            };
        }
    }

    /** Completions for {@link Scope}. */
    public static final class Scopes extends Words {

        Scopes() {
            super("host", "rack", "site");
        }
    }

    /** Shell completion candidates. */
    abstract static class Words implements Iterable<String> {
        private final List<String> words;

        Words(String... words) {
            this.words = List.of(words);
        }

        @Override
        public final Iterator<String> iterator() {
            return words.iterator();
        }
    }

    /** Where a disk goes: {@code DISK=PATH}. */
    public static final class DiskPlaceOption implements ITypeConverter<DiskPlace> {
        @Override
        public DiskPlace convert(String text) {
            int equals = text.indexOf('=');
            if (equals <= 0 || equals == text.length() - 1) {
                throw new TypeConversionException(
                        "disk '" + text + "' (expected: DISK=PATH, where DISK is its path or its file's name)");
            }
            return DiskPlace.newBuilder()
                    .setDisk(text.substring(0, equals))
                    .setPath(text.substring(equals + 1))
                    .build();
        }
    }

    /** A disk: {@code PATH} or {@code PATH:FORMAT}. A Windows path also contains a colon. */
    public static final class DiskOption implements ITypeConverter<Disk> {
        @Override
        public Disk convert(String text) {
            int colon = text.lastIndexOf(':');
            String suffix = text.substring(colon + 1);
            boolean named = colon > 0 && suffix.matches("[A-Za-z0-9]+");
            String path = named ? text.substring(0, colon) : text;
            String format = named ? suffix.toLowerCase(Locale.ROOT) : formatOf(path);
            if (path.isEmpty() || !DISK_FORMATS.contains(format)) {
                throw new TypeConversionException(
                        "disk '" + text + "' (expected: PATH or PATH:FORMAT, where FORMAT is raw, qcow2 or vhdx)");
            }
            return Disk.newBuilder()
                    .setPath(asHostsSeeIt(path))
                    .setFormat(format)
                    .build();
        }

        /** An agent would look for a relative path in its own folder. */
        private static String asHostsSeeIt(String path) {
            File file = new File(path);
            boolean isRelative = !file.isAbsolute() && !path.startsWith("/");
            return isRelative && file.isFile()
                    ? file.toPath().toAbsolutePath().normalize().toString()
                    : path;
        }

        private static String formatOf(String path) {
            String suffix = path.substring(path.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
            return DISK_FORMATS.contains(suffix) ? suffix : "raw";
        }
    }
}
