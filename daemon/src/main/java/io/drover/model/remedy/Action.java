package io.drover.model.remedy;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Something that an operator can ask of Drover. Immutable.
 *
 * @param subject the name of the node, VM, operation or rule; empty if the kind has none, or the operator has to choose
 * @param options a value is empty for a switch, and where the operator has to choose
 * @param settings the new values by their names; one is empty where the operator has to choose
 */
public record Action(
        ActionKind kind, String subject, SortedMap<ActionOption, String> options, SortedMap<String, String> settings) {
    public Action {
        options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
        settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
    }

    public static Action of(ActionKind kind) {
        return of(kind, "");
    }

    public static Action of(ActionKind kind, Object subject) {
        return new Action(kind, subject.toString(), new TreeMap<>(), new TreeMap<>());
    }

    /** The same request with a switch, or with an option whose value the operator chooses. */
    public static Action repeat(ActionOption option) {
        return repeat(option, "");
    }

    /** The same request with an option. */
    public static Action repeat(ActionOption option, Object value) {
        return of(ActionKind.REPEAT).with(option, value);
    }

    /** Brings the VMs back that had to leave a host. */
    public static Action failBack(Object host) {
        return of(ActionKind.RESUME_NODE, host).with(ActionOption.FAILBACK, "immediate");
    }

    public static Action setVm(Object vm, String setting, Object value) {
        return of(ActionKind.SET_VM, vm).setting(setting, value);
    }

    public static Action set(String setting, Object value) {
        return of(ActionKind.SET_SETTINGS).setting(setting, value);
    }

    public Action with(ActionOption option) {
        return with(option, "");
    }

    public Action with(ActionOption option, Object value) {
        SortedMap<ActionOption, String> all = new TreeMap<>(options);
        all.put(option, value.toString());
        return new Action(kind, subject, all, settings);
    }

    public Action setting(String name, Object value) {
        SortedMap<String, String> all = new TreeMap<>(settings);
        all.put(name, value.toString());
        return new Action(kind, subject, options, all);
    }

    public Optional<String> option(ActionOption option) {
        return Optional.ofNullable(options.get(option));
    }
}
