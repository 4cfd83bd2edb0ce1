package io.drover.sim.scenario;

import io.drover.config.ValueKind;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.text.SizeText;
import io.drover.model.text.Words;
import io.drover.sim.shell.ClusterPlan;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a scenario as a file that plays the same, step by step. Its expectations are not written. */
public final class ScenarioWriter {
    private final List<String> lines = new ArrayList<>();

    private ScenarioWriter() {}

    /** Returns the lines of the file. */
    public static List<String> lines(Scenario scenario) {
        ClusterPlan plan = scenario.plan();
        ClusterFields cluster = new ClusterFields(List.of(), List.of());
        ScenarioWriter file = new ScenarioWriter();
        file.put("name", scenario.name());
        file.put("seed", String.valueOf(scenario.seed()));
        file.putAll("nodes", plan.nodes(), ClusterFields.node(Field.required("name", ValueKind.NODE))::written);
        file.put("servers", plan.servers());
        file.put("driftPpm", plan.driftPpm());
        file.put("registrations", plan.hasRegistrations());
        file.put("atomicSwitchOver", plan.isAtomic());
        file.put("secondNetwork", plan.hasSecondNetwork());

        plan.replaceAfter().ifPresent(time -> file.put("replaceServersAfter", time));
        int level = plan.settings().featureLevel();
        if (level < FeatureLevel.NEWEST) {
            file.put("featureLevel", level);
        }
        file.put(
                "settings",
                ClusterFields.settings(ClusterFields.startingFrom(level, plan.hasRegistrations()))
                        .written(plan.settings()));
        file.putAll("racks", plan.settings().placement().racks().list(), cluster.rack()::written);
        file.putAll("vms", plan.vms(), cluster.vm()::written);
        plan.windows().ifPresent(windows -> file.put(WindowsFields.KEY, WindowsFields.written(windows)));
        file.putAll("rules", plan.settings().rules(), cluster.rule("")::written);
        file.put("faultRates", ScenarioReader.FAULT_RATES.written(scenario.faultRates()));
        file.putAll("faults", scenario.faults(), ScenarioWriter::written);
        file.putAll(
                "timeline",
                new Steps(cluster, new WindowsFields(plan.windows())).written(scenario.timeline()),
                entry -> entry);
        scenario.repairAt().ifPresent(time -> file.put("repairAt", time));
        if (!scenario.repairAt().map(Scenario.RECOVERY::plus).equals(Optional.of(scenario.until()))) {
            file.put("until", scenario.until());
        }
        return file.lines;
    }

    private static Map<String, Object> written(Scenario.GuestFault fault) {
        Map<String, Object> out = new LinkedHashMap<>(Map.of("vm", fault.vm()));
        out.put(Words.of(fault.act()) + "Fails", fault.times());
        if (!fault.onlyOn().isEmpty()) {
            out.put("onlyOn", fault.onlyOn());
        }
        return out;
    }

    private void put(String key, Object value) {
        if (!Map.of().equals(value)) {
            lines.add(key + ": " + text(value));
        }
    }

    private <T> void putAll(String key, List<T> items, Function<T, Map<String, Object>> written) {
        if (!items.isEmpty()) {
            lines.add(key + ":");
            items.forEach(item -> lines.add("  - " + text(written.apply(item))));
        }
    }

    /** Returns a value in YAML's flow style. */
    private static String text(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> entry.getKey() + ": " + text(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof Collection<?> items) {
            Stream<String> texts = items.stream().map(ScenarioWriter::text);
            return (value instanceof Set ? texts.sorted() : texts).collect(Collectors.joining(", ", "[", "]"));
        } else if (value instanceof Duration time) {
            return BigDecimal.valueOf(time.toNanos(), 9).stripTrailingZeros().toPlainString() + "s";
        } else if (value instanceof Double chance) {
            return BigDecimal.valueOf(chance).toPlainString();
        } else if (value instanceof Long bytes) {
            return SizeText.exact(bytes);
        }
        String text = value instanceof Enum<?> constant ? Words.of(constant) : value.toString();
        return text.matches("[\\w/-]([\\w./ -]*\\w)?") ? text : "'" + text.replace("'", "''") + "'";
    }
}
