package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.FailbackMode;
import io.drover.model.NodeId;
import io.drover.model.Phase;
import io.drover.model.Priority;
import io.drover.model.Problem;
import io.drover.model.ProblemKind;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.Topic;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.model.VmSpec;
import io.drover.model.VmSpecBuilder;
import io.drover.model.text.DurationText;
import io.drover.model.text.NearMiss;
import io.drover.model.text.SizeText;
import io.drover.model.text.Words;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The VM settings that can be changed. Their names and values follow the grammar of {@link Words}.
 *
 * <ul>
 *   <li>{@code priority}: high, medium, low or no-auto-start
 *   <li>{@code preferredOwners}, {@code possibleOwners}: comma-separated node names, best first; empty means any. A
 *       node may be listed before it has joined.
 *   <li>{@code maxRestarts}, {@code maxRelocates}: 0 or more
 *   <li>{@code failback}: immediate, policy or none
 *   <li>{@code liveMigratable}, {@code restartAfterShutdown}: true or false
 *   <li>{@code startAfter}: comma-separated VM names; {@code readyAfter}: a duration of up to an hour
 *   <li>{@code memory}, {@code cpus}: only when {@link Resizing} allows it
 * </ul>
 */
public final class VmSettings {
    /** The names of all settings. */
    public static final List<String> NAMES = List.of(
            "cpus",
            "failback",
            "liveMigratable",
            "maxRelocates",
            "maxRestarts",
            "memory",
            "possibleOwners",
            "preferredOwners",
            "priority",
            "readyAfter",
            "restartAfterShutdown",
            "startAfter");

    private static final long MEMORY_MAX = 1L << 50;

    private VmSettings() {}

    static Verdict set(ClusterView view, Request.SetVm request) {
        Optional<VmRecord> found = view.vm(request.vm());
        if (found.isEmpty()) {
            return Verdicts.unknownVm(view, request.vm());
        }
        VmRecord vm = found.get();
        VmSpec next = vm.spec();
        Map<String, String> changes = new TreeMap<>();
        try {
            for (Map.Entry<String, String> value : request.values().entrySet()) {
                String name = name(value.getKey());
                String text = value.getValue().trim();
                next = with(view, next, name, text);
                if (changes.put(name, shown(next, name, text)) != null) {
                    throw new IllegalArgumentException(name + " is given twice (expected: each setting once)");
                }
            }
        } catch (IllegalArgumentException e) {
            return new Verdict.Refused(Problem.of(
                    ProblemKind.USAGE,
                    "VM '" + vm.id() + "' is not changed",
                    String.valueOf(e.getMessage()),
                    "drover vm set --help"));
        }
        Optional<Verdict> refusal = Resizing.refusal(view, vm, next);
        refusal = refusal.isPresent()
                ? refusal
                : Verdicts.unlessOrderly(view, "VM '" + vm.id() + "' is not changed", next);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (request.context().dryRun()) {
            return new Verdict.Planned(Plan.EMPTY);
        }
        if (next.equals(vm.spec())) {
            return new Verdict.Accepted(
                    new Proposal(Optional.empty(), List.of(), List.of()), Optional.empty(), Plan.EMPTY);
        }
        String text = changes.entrySet().stream()
                        .map(change -> change.getKey() + "=" + change.getValue())
                        .collect(Collectors.joining(", ", "has new settings: ", ""))
                + (Resizing.isResized(vm.spec(), next) ? Resizing.effect(vm) : "")
                + Verdicts.because(request.context());
        VmRecord changed = vm.withSpec(
                Resizing.isResized(vm.spec(), next)
                        ? next.withResizePending(vm.phase() instanceof Phase.Stopped)
                        : next);
        Round round = new Round(view);
        round.put(
                changed,
                Reason.of(Severity.INFO, Topic.VM, vm.id(), text)
                        .by(request.context().actor()));
        References.ownerWarnings(view, next).forEach(warning -> round.put(changed, warning));
        return new Verdict.Accepted(round.together(Optional.empty()), Optional.empty(), Plan.EMPTY);
    }

    private static String name(String written) {
        return Words.find(written, NAMES)
                .orElseThrow(() -> new IllegalArgumentException("setting '" + written + "': unknown"
                        + NearMiss.hint(written, NAMES) + " (expected: one of " + String.join(", ", NAMES) + ")"));
    }

    private static VmSpec with(ClusterView view, VmSpec spec, String name, String value) {
        return switch (name) {
            case "priority" -> spec.withPriority(word(name, value, Priority.values()));
            case "failback" -> spec.withFailback(word(name, value, FailbackMode.values()));
            case "preferredOwners" -> spec.withOwners(nodes(view, name, value), spec.possibleOwners());
            case "possibleOwners" -> spec.withOwners(spec.preferredOwners(), nodes(view, name, value));
            case "maxRestarts" -> spec.withLimits(number(name, value), spec.maxRelocates());
            case "maxRelocates" -> spec.withLimits(spec.maxRestarts(), number(name, value));
            case "restartAfterShutdown" -> spec.withRestartAfterShutdown(flag(name, value));
            case "liveMigratable" -> spec.withLiveMigratable(flag(name, value));
            case "startAfter" ->
                VmSpecBuilder.builder(spec).startAfter(vms(view, name, value)).build();
            case "readyAfter" ->
                VmSpecBuilder.builder(spec).readyAfter(delay(name, value)).build();
            case "memory" ->
                VmSpecBuilder.builder(spec).memory(size(name, value)).build();
            case "cpus" -> VmSpecBuilder.builder(spec).cpus(number(name, value)).build();
            default -> throw new AssertionError("unhandled setting " + name);
        };
    }

    /** Returns a value as it was understood, where that can differ from what was typed. */
    private static String shown(VmSpec spec, String name, String value) {
        return switch (name) {
            case "preferredOwners" -> joined(spec.preferredOwners());
            case "possibleOwners" -> joined(spec.possibleOwners());
            case "memory" ->
                value
                        + SizeText.warning(value, SizeText.Gb.BINARY)
                                .map(text -> " (" + text + ")")
                                .orElse("");
            default -> value;
        };
    }

    private static String joined(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(","));
    }

    private static <E extends Enum<E>> E word(String name, String value, E[] words) {
        return parsed(name, value, String.join(", ", Words.of(words)), text -> Words.constant(text, words));
    }

    private static boolean flag(String name, String value) {
        return parsed(name, value, "true or false", Words::truth);
    }

    private static long size(String name, String value) {
        long bytes = parsed(name, value, SizeText.EXPECTED, text -> SizeText.parse(text, SizeText.Gb.BINARY));
        if (bytes > MEMORY_MAX) {
            throw new IllegalArgumentException(name + ": '" + value + "' (expected: at most 1024TiB)");
        }
        return bytes;
    }

    private static <T> T parsed(String name, String value, String expected, Function<String, T> parser) {
        try {
            return parser.apply(value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + ": '" + value + "' (expected: " + expected + ")", e);
        }
    }

    private static int number(String name, String value) {
        if (!value.matches("[0-9]{1,6}")) {
            throw new IllegalArgumentException(name + ": '" + value + "' (expected: a number from 0 to 999999)");
        }
        return Integer.parseInt(value);
    }

    private static List<NodeId> nodes(ClusterView view, String name, String value) {
        List<NodeId> nodes = Stream.of(value.split(",", -1))
                .map(String::trim)
                .filter(node -> !node.isEmpty())
                .map(NodeId::typed)
                .toList();
        if (new HashSet<>(nodes).size() != nodes.size()) {
            throw new IllegalArgumentException(name + ": '" + value + "' (expected: each node once)");
        }
        return References.owners(view, nodes);
    }

    private static List<VmId> vms(ClusterView view, String name, String value) {
        List<VmId> vms = References.vms(
                view,
                Stream.of(value.split(",", -1))
                        .map(String::trim)
                        .filter(vm -> !vm.isEmpty())
                        .map(VmId::new)
                        .toList());
        for (VmId vm : vms) {
            if (!view.vms().containsKey(vm)) {
                throw new IllegalArgumentException(
                        name + ": there is no VM '" + vm + "'" + NearMiss.hint(vm.value(), References.vmNames(view)));
            }
        }
        return vms.stream().distinct().toList();
    }

    private static Duration delay(String name, String value) {
        return value.isEmpty() ? Duration.ZERO : parsed(name, value, "a duration such as 30s", DurationText::parse);
    }
}
