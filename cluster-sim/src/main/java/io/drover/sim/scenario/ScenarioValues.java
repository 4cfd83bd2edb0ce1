package io.drover.sim.scenario;

import io.drover.config.ValueKind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.text.DurationText;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.model.text.SizeText;
import io.drover.model.text.Words;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/** The kinds of values in scenario files. */
final class ScenarioValues {
    static final ValueKind<Duration> MOMENT =
            new ValueKind<>(DurationText.EXPECTED, Duration.ZERO, ScenarioValues::moment);
    static final ValueKind<Double> CHANCE = new ValueKind<>("a probability from 0 to 1", 0.0, ScenarioValues::chance);
    static final ValueKind<Long> SEED = new ValueKind<>("a whole number", 1L, Long::valueOf);
    static final ValueKind<Long> MEMORY = ValueKind.size(SizeText.parse("1MiB"));
    static final ValueKind<Integer> COUNT = ValueKind.integer(0, 1_000_000);

    private ScenarioValues() {}

    /** Accepts the name of one of the scenario's nodes. */
    static ValueKind<NodeId> node(Collection<NodeId> known) {
        List<String> names = known.stream().map(NodeId::value).sorted().toList();
        return new ValueKind<>(
                "one of the nodes " + names,
                new NodeId("x"),
                text -> NameMatch.ofNode(text, names).map(NodeId::new).orElseThrow(() -> unknown("node", text, names)));
    }

    /** Accepts the name of a VM that the scenario has or adds. */
    static ValueKind<VmId> vm(Collection<VmId> known) {
        List<String> names = known.stream().map(VmId::value).sorted().toList();
        return new ValueKind<>(
                "one of the VMs " + names,
                new VmId("x"),
                text -> NameMatch.of(text, names).map(VmId::new).orElseThrow(() -> unknown("VM", text, names)));
    }

    /** Accepts any valid VM name. */
    static final ValueKind<VmId> NEW_VM = new ValueKind<>("the name of a VM", new VmId("x"), VmId::new);

    /** The fuzzer's times have nanoseconds. */
    private static Duration moment(String text) {
        return text.matches("\\d{1,8}\\.\\d{4,9}s") ? Duration.parse("PT" + text) : DurationText.parse(text);
    }

    private static double chance(String text) {
        if (!text.matches("0(\\.\\d+)?|1(\\.0+)?")) {
            throw new IllegalArgumentException("'" + text + "' is not a probability");
        }
        return Double.parseDouble(text);
    }

    private static IllegalArgumentException unknown(String kind, String text, List<String> names) {
        return new IllegalArgumentException("there is no " + kind + " '" + text + "'" + NearMiss.hint(text, names));
    }

    /** Accepts an enum constant as one of {@link Words}. */
    static <E extends Enum<E>> ValueKind<E> constant(E[] constants) {
        String words = String.join(", ", new TreeSet<>(Words.of(constants)));
        return new ValueKind<>("one of " + words, constants[0], text -> Words.constant(text, constants));
    }
}
