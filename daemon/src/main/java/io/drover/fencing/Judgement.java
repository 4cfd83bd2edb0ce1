package io.drover.fencing;

import io.drover.model.node.PowerState;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Combines the devices' answers into one power state for a node. The node is off if all devices of one level report off
 * and no device of any level reports on. If a controller reports on behind an outlet that reports off, the outlet
 * belongs to another machine.
 */
final class Judgement {
    private Judgement() {}

    /** One device's answer. */
    record Answer(PlacedDevice device, PowerReading reading) {}

    static PowerReading of(List<Answer> answers) {
        List<PowerReading> readings = answers.stream().map(Answer::reading).toList();
        if (readings.stream().anyMatch(each -> each.power() == PowerState.ON)) {
            boolean contradicted = readings.stream().anyMatch(PowerReading::isOff);
            return new PowerReading(
                    PowerState.ON, contradicted ? join(readings) : join(saying(PowerState.ON, readings)));
        }
        SortedMap<Integer, List<PowerReading>> levels = new TreeMap<>(answers.stream()
                .collect(Collectors.groupingBy(
                        each -> each.device().level(), Collectors.mapping(Answer::reading, Collectors.toList()))));
        return levels.values().stream()
                .filter(level -> level.stream().allMatch(PowerReading::isOff))
                .findFirst()
                .map(level -> new PowerReading(PowerState.OFF, join(level)))
                .orElseGet(() -> new PowerReading(PowerState.UNKNOWN, join(readings)));
    }

    private static List<PowerReading> saying(PowerState power, Collection<PowerReading> readings) {
        return readings.stream().filter(each -> each.power() == power).toList();
    }

    private static String join(Collection<PowerReading> readings) {
        return readings.stream().map(PowerReading::words).collect(Collectors.joining("; "));
    }
}
