package io.drover.sim.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configurations to search. One with every feature would have too many states for any machine, so each combines a
 * few. See docs/design/simulator.md for the combinations left out.
 */
public final class ModelSettings {
    /** A host that runs on without agent and watchdog process, and whose file handles can be closed. */
    private static final ModelSetting EVIDENCE = ModelSetting.of(
            "evidence",
            1,
            1,
            1,
            1,
            1,
            Feature.REJOIN,
            Feature.FAILOVER,
            Feature.UNGUARDED,
            Feature.DEVICE,
            Feature.AGENT_RESTART,
            Feature.REBOOT,
            Feature.LATE_WRITES);

    /** Searched exhaustively in every build. */
    public static final List<ModelSetting> BUILD = List.of(
            // Three voters whose promises are delayed and lost in every way.
            ModelSetting.of(
                    "lease",
                    1,
                    3,
                    1,
                    1,
                    1,
                    Feature.REJOIN,
                    Feature.FAILOVER,
                    Feature.LATE_REQUESTS,
                    Feature.LATE_ANSWERS,
                    Feature.VOTER_RESTART),
            // Two nodes that fail in every way, with arbitrarily slow agents.
            ModelSetting.of(
                    "node",
                    1,
                    1,
                    2,
                    1,
                    1,
                    Feature.REJOIN,
                    Feature.FAILOVER,
                    Feature.SLOW_AGENT,
                    Feature.AGENT_RESTART,
                    Feature.REBOOT),
            // An agent that takes its VM out of the lease at any moment, and dies at any moment.
            ModelSetting.of(
                    "stand-down",
                    1,
                    1,
                    1,
                    1,
                    1,
                    Feature.REJOIN,
                    Feature.FAILOVER,
                    Feature.STAND_DOWN,
                    Feature.DEVICE,
                    Feature.SLOW_AGENT,
                    Feature.AGENT_RESTART,
                    Feature.REBOOT,
                    Feature.LATE_WRITES),
            // A watchdog process that renews for its agent, while that dies and rejoins at any moment.
            ModelSetting.of(
                    "stand-in",
                    2,
                    3,
                    1,
                    1,
                    1,
                    Feature.REJOIN,
                    Feature.FAILOVER,
                    Feature.AGENT_RESTART,
                    Feature.STAND_IN,
                    Feature.VOTER_RESTART),
            // A guest that its hypervisor resumes after the lease has ended.
            ModelSetting.of(
                    "second-pause",
                    1,
                    1,
                    1,
                    1,
                    1,
                    Feature.REJOIN,
                    Feature.FAILOVER,
                    Feature.SELF_RESUME,
                    Feature.AGENT_RESTART,
                    Feature.REBOOT),
            // A turn-off that is overtaken by a pause, a new lease or a restart of the guest.
            ModelSetting.of(
                    "turn-off",
                    1,
                    1,
                    1,
                    1,
                    1,
                    Feature.REJOIN,
                    Feature.FAILOVER,
                    Feature.LATE_TURN_OFF,
                    Feature.AGENT_RESTART),
            // Two coordinators with arbitrarily slow writes, and a fencing device.
            ModelSetting.of(
                    "device",
                    1,
                    1,
                    1,
                    1,
                    2,
                    Feature.REJOIN,
                    Feature.FAILOVER,
                    Feature.DEVICE,
                    Feature.REBOOT,
                    Feature.LATE_WRITES),
            EVIDENCE,
            EVIDENCE.variant("hidden", Feature.HIDDEN_HOST),
            EVIDENCE.variant("strict", Feature.HIDDEN_HOST, Feature.STRICT_FENCING),
            ModelSetting.of(
                    "migration",
                    1,
                    1,
                    1,
                    1,
                    1,
                    Feature.REJOIN,
                    Feature.FAILOVER,
                    Feature.MIGRATION,
                    Feature.AGENT_RESTART,
                    Feature.LATE_WRITES),
            ModelSetting.of(
                    "atomic",
                    1,
                    1,
                    1,
                    1,
                    1,
                    Feature.REJOIN,
                    Feature.FAILOVER,
                    Feature.MIGRATION,
                    Feature.ATOMIC_SWITCH_OVER,
                    Feature.AGENT_RESTART,
                    Feature.LATE_WRITES),
            // Voter set changes without VMs. These check only that a fenced incarnation holds no lease.
            ModelSetting.of("shrink", 1, 3, 1, 0, 1, Feature.REJOIN).withVoterSets(0b111, 0b011, 0b001),
            ModelSetting.of("move", 3, 3, 1, 0, 1, Feature.REJOIN).withVoterSets(0b001, 0b011, 0b010),
            ModelSetting.of("replace", 1, 3, 1, 0, 1, Feature.LOST_DISK).withVoterSets(0b111, 0b110, 0b111),
            // A guest whose lease outlasts its agent and two voter changes.
            ModelSetting.of("long", 3, 2, 1, 1, 1, Feature.REJOIN, Feature.AGENT_RESTART, Feature.LONG_LEASES)
                    .withVoterSets(0b01, 0b11, 0b10),
            // The only voter is replaced at any moment, and hosts boot at any moment after they were seen to be off.
            ModelSetting.of(
                            "era",
                            3,
                            2,
                            1,
                            1,
                            1,
                            Feature.REJOIN,
                            Feature.FAILOVER,
                            Feature.AGENT_RESTART,
                            Feature.REBOOT,
                            Feature.DEVICE,
                            Feature.NEW_ERA)
                    .withVoterSets(0b01, 0b10));

    /** Slow and memory-hungry: three nodes (two may fail), two VMs, fencing devices and two coordinators. */
    public static final List<ModelSetting> LARGE =
            List.of(ModelSetting.of("large", 1, 1, 2, 2, 2, Feature.REJOIN, Feature.FAILOVER, Feature.DEVICE));

    private ModelSettings() {}

    public static Optional<ModelSetting> named(String name) {
        return all().filter(setting -> setting.name().equals(name)).findFirst();
    }

    /** Returns all settings, the build's first. */
    public static Stream<ModelSetting> all() {
        return Stream.concat(BUILD.stream(), LARGE.stream());
    }
}
