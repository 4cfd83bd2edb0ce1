package io.drover.engine.coordinator.round;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.node.NodeRecord;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.RollingUpdateOrder;
import io.drover.model.update.TerminalCommand;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmRecordBuilder;
import io.drover.model.vm.VmSpec;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Moves the stored times along with a step of the wall clocks, so that each wait keeps its length and each past time gets
 * the corrected date. It finds them by their type, because the engine compares them with each other, and so none may be
 * forgotten. Schedules stay as they are. Pure.
 *
 * @param size how far the clocks were set forward; negative if back
 * @param age the longest that the agents can have known of the step
 */
public record ClockStep(Duration size, Duration age) {
    /** Returns the change of each record that has times, by the record's name. The view has the time before the step. */
    public Map<Object, Proposal> proposals(ClusterView view) {
        Map<Object, Proposal> proposals = new LinkedHashMap<>();
        UnaryOperator<Instant> all = at -> at.plus(size);
        UnaryOperator<Instant> ofAgents = at -> isCorrected(at, view.now()) ? at : at.plus(size);
        change(view.settings(), moved(view.settings()), Proposal.Put.Settings::new)
                .ifPresent(change -> proposals.put(ClusterSettings.class, change));
        view.nodes().forEach((id, node) -> {
            NodeRecord record = node.record();
            change(record, moved(record, all), Proposal.Put.Node::new).ifPresent(change -> proposals.put(id, change));
        });
        view.operations()
                .forEach((id, operation) -> change(operation, moved(operation, all), Proposal.Put.Op::new)
                        .ifPresent(change -> proposals.put(id, change)));
        view.vms()
                .forEach((id, vm) -> change(vm, moved(vm, ofAgents), ClockStep::revised)
                        .ifPresent(change -> proposals.put(id, change)));
        return proposals;
    }

    /** Returns whether an agent has written a time after the step. */
    private boolean isCorrected(Instant at, Instant now) {
        Duration fromCorrected = Duration.between(at, now.plus(size)).abs();
        return fromCorrected.compareTo(age) <= 0
                && fromCorrected.compareTo(Duration.between(at, now).abs()) < 0;
    }

    private static Proposal.Put revised(VmRecord vm) {
        return new Proposal.Put.Vm(
                VmRecordBuilder.builder(vm).revision(vm.revision() + 1).build());
    }

    private static <T> Optional<Proposal> change(T old, T next, Function<T, Proposal.Put> put) {
        return next.equals(old)
                ? Optional.empty()
                : Optional.of(new Proposal(Optional.empty(), List.of(put.apply(next)), List.of()));
    }

    /** How far the maintenance windows are accounted for is a place in their schedule. */
    private ClusterSettings moved(ClusterSettings settings) {
        ClusterSettings next = moved(settings, at -> at.plus(size));
        return next.withUpdateHistory(next.updateHistory()
                .withWindowsCheckedAt(settings.updateHistory().windowsCheckedAt()));
    }

    @SuppressWarnings("unchecked") // each case keeps the type
    private static <T> T moved(T value, UnaryOperator<Instant> move) {
        Object next = switch (value) {
            case Instant at -> at.isAfter(Instant.EPOCH) && at.isBefore(Instant.MAX) ? move.apply(at) : at;
            // An order is a schedule. Its start and a command's offer also serve as names, which other processes know.
            case RollingUpdateOrder _, TerminalCommand _, VmSpec _ -> value;
            case Optional<?> optional -> optional.map(each -> moved(each, move));
            case List<?> list -> list.stream().map(each -> moved(each, move)).toList();
            case Map<?, ?> map -> {
                Map<Object, Object> entries = new LinkedHashMap<>();
                map.forEach((key, each) -> entries.put(key, moved(each, move)));
                yield entries;
            }
            case Record record -> rebuilt(record, move);
            default -> value;
        };
        return next.equals(value) ? value : (T) next;
    }

    private static Object rebuilt(Record record, UnaryOperator<Instant> move) {
        RecordComponent[] components = record.getClass().getRecordComponents();
        @Nullable Object[] values = new Object[components.length];
        boolean isChanged = false;
        try {
            for (int i = 0; i < components.length; i++) {
                Object old = components[i].getAccessor().invoke(record);
                values[i] = old == null ? null : moved(old, move);
                isChanged |= old != null && !old.equals(values[i]);
            }
            Class<?>[] types =
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            return isChanged ? record.getClass().getConstructor(types).newInstance(values) : record;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot move the times of " + record.getClass(), e);
        }
    }
}
