package io.drover.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.operation.MigrationFigures;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Searches for a sequence of faults that breaks a promise. {@code -Ddrover.seed=N} repeats one seed and prints its
 * story; {@code -Ddrover.seeds=N} sets how many are tried.
 */
@Tag("search")
class MigrationExplorerTest {
    private static final int SEEDS = Integer.getInteger("drover.seeds", 3_000);
    private static final int MUTANT_SEEDS = 4_000;

    @Test
    void explicitHandOverKeepsThePromisesWhateverFails() {
        explore(false, StoragePlan.NONE);
    }

    @Test
    void atomicHandOverKeepsThePromisesWhateverFails() {
        explore(true, StoragePlan.NONE);
    }

    @Test
    void guestNeverRunsOnDisksThatTheRecordDoesNotName() {
        explore(false, new StoragePlan("/vms", new TreeMap<>()));
    }

    @Test
    void theSearchReachesEveryState() {
        Set<SourceMigration.State> source = EnumSet.noneOf(SourceMigration.State.class);
        Set<TargetMigration.State> target = EnumSet.noneOf(TargetMigration.State.class);
        for (long seed = 0; seed < SEEDS; seed++) {
            breaks(seed, false, new MigrationWorld.Rules() {
                @Override
                public MigrationStep<SourceMigration> source(
                        SourceMigration state, MigrationEvent.ForSource event, Duration at) {
                    source.add(state.state());
                    return state.on(event, at);
                }

                @Override
                public MigrationStep<TargetMigration> target(
                        TargetMigration state, MigrationEvent.ForTarget event, Duration at) {
                    target.add(state.state());
                    return state.on(event, at);
                }
            });
        }
        // A session is dropped when it is finished, and only a broken rule leads to a guest that must be turned off.
        assertThat(source)
                .isEqualTo(EnumSet.complementOf(
                        EnumSet.of(SourceMigration.State.TURNING_OFF, SourceMigration.State.FINISHED)));
        assertThat(target)
                .isEqualTo(EnumSet.complementOf(
                        EnumSet.of(TargetMigration.State.TURNING_OFF, TargetMigration.State.FINISHED)));
    }

    @ParameterizedTest
    @EnumSource(Mutant.class)
    void eachGuardIsNeeded(Mutant mutant) {
        Optional<Long> found = Optional.empty();
        for (long seed = 0; seed < MUTANT_SEEDS && found.isEmpty(); seed++) {
            if (breaks(seed, false, mutant).isPresent()) {
                found = Optional.of(seed);
            }
        }
        assertThat(found).as("seed that catches %s", mutant).isPresent();
    }

    @ParameterizedTest
    @EnumSource(names = {"TARGET_CLAIMS_A_COMPLETE_COPY_WITHOUT_HAND_OVER", "RESTARTED_TARGET_CLAIMS_A_COMPLETE_COPY"})
    void aClaimWithoutHandOverRunsTheGuestTwice(Mutant mutant) {
        Optional<String> twice = Optional.empty();
        for (long seed = 0; seed < 10 * MUTANT_SEEDS && twice.isEmpty(); seed++) {
            twice = breaks(seed, false, mutant).filter(story -> story.startsWith("the guest is running on both"));
        }
        assertThat(twice.orElse("")).contains("goes on by itself");
    }

    private static void explore(boolean isAtomic, StoragePlan storage) {
        Long only = Long.getLong("drover.seed");
        long first = only == null ? 0 : only;
        long end = only == null ? SEEDS : only + 1;
        for (long seed = first; seed < end; seed++) {
            Optional<String> broken =
                    breaks(new MigrationWorld(seed, isAtomic, storage, new MigrationWorld.Rules() {}));
            assertThat(broken).as("seed %d, atomic %s", seed, isAtomic).isEmpty();
        }
    }

    /** The story of a seed that breaks a promise. */
    private static Optional<String> breaks(long seed, boolean isAtomic, MigrationWorld.Rules rules) {
        return breaks(new MigrationWorld(seed, isAtomic, StoragePlan.NONE, rules));
    }

    private static Optional<String> breaks(MigrationWorld world) {
        try {
            world.run(250, 3_000);
            return Optional.empty();
        } catch (MigrationWorld.Broken broken) {
            return Optional.of(broken.getMessage() + "\n" + String.join("\n", world.story));
        }
    }

    /**
     * Rules with one guard missing. Not among them: that a source resumes a held guest only once it has won, and by no
     * stale reading. A target without HandOver writes nothing for itself, so in this world nobody could win against
     * that source; the watchdog process is for other writers of the record, and has its tests with the source and the recovery.
     */
    enum Mutant implements MigrationWorld.Rules {
        SOURCE_DOES_NOT_HEED_THE_LOSS_OF_ITS_LEASE {
            @Override
            public MigrationStep<SourceMigration> source(
                    SourceMigration state, MigrationEvent.ForSource event, Duration at) {
                return state.on(event instanceof MigrationEvent.LeaseLost ? new MigrationEvent.Timer() : event, at);
            }
        },
        TARGET_DOES_NOT_HEED_THE_LOSS_OF_ITS_LEASE {
            @Override
            public MigrationStep<TargetMigration> target(
                    TargetMigration state, MigrationEvent.ForTarget event, Duration at) {
                return state.on(event instanceof MigrationEvent.LeaseLost ? new MigrationEvent.Timer() : event, at);
            }
        },
        SOURCE_RESUMES_WHEN_THE_STREAM_BREAKS_AFTER_HAND_OVER {
            @Override
            public MigrationStep<SourceMigration> source(
                    SourceMigration state, MigrationEvent.ForSource event, Duration at) {
                boolean isBad = state.state() == SourceMigration.State.HANDED_OVER
                        && event instanceof MigrationEvent.StreamBroken;
                return also(state.on(event, at), isBad, new MigrationAction.Act(GuestAct.RESUME));
            }
        },
        SOURCE_TAKES_BACK_AFTER_HAND_OVER_WITHOUT_BEING_TOLD {
            @Override
            public MigrationStep<SourceMigration> source(
                    SourceMigration state, MigrationEvent.ForSource event, Duration at) {
                boolean isBad = state.state() == SourceMigration.State.HANDED_OVER
                        && event instanceof MigrationEvent.StreamBroken;
                return state.on(isBad ? new MigrationEvent.TargetFailed("supposed", "") : event, at);
            }
        },
        TARGET_RESUMES_WITHOUT_HAND_OVER_OR_WIN {
            @Override
            public MigrationStep<TargetMigration> target(
                    TargetMigration state, MigrationEvent.ForTarget event, Duration at) {
                boolean isBad = state.state() == TargetMigration.State.RECEIVING
                        && event instanceof MigrationEvent.StreamBroken;
                return also(state.on(event, at), isBad, new MigrationAction.Act(GuestAct.RESUME));
            }
        },
        TARGET_CLAIMS_A_COMPLETE_COPY_WITHOUT_HAND_OVER {
            @Override
            public MigrationStep<TargetMigration> target(
                    TargetMigration state, MigrationEvent.ForTarget event, Duration at) {
                MigrationStep<TargetMigration> step = state.on(event, at);
                TargetMigration next = step.next();
                boolean isUnheard = state.state() == TargetMigration.State.RECEIVING
                        && (event instanceof MigrationEvent.StreamBroken || event instanceof MigrationEvent.Timer);
                if (isUnheard && next.state() == TargetMigration.State.DISCARDING) {
                    return instead(step, new MigrationAction.Act(GuestAct.LOOK));
                }
                boolean isMine = state.state() == TargetMigration.State.DISCARDING
                        && next.state() == TargetMigration.State.DISCARDING
                        && next.handedOverAt.isEmpty()
                        && !next.isSourceKeeping;
                return isMine ? claim(step, event) : step;
            }

            /* By compare-and-set first, and then by resume: what the record says is right, and not enough. */
            private MigrationStep<TargetMigration> claim(
                    MigrationStep<TargetMigration> step, MigrationEvent.ForTarget event) {
                VmRecord record = step.next().record;
                Attempt attempt = step.next().attempt();
                MigrationResult moved =
                        attempt.moved(new MigrationFigures(Duration.ZERO, Duration.ZERO, Duration.ZERO, 0));
                return switch (event) {
                    case MigrationEvent.GuestSeen seen -> {
                        boolean isWhole = seen.state().equals(Optional.of(GuestState.ARRIVED));
                        boolean isOpen = attempt.isCurrent(record) && !attempt.hasNote(record);
                        yield instead(
                                step,
                                isWhole && isOpen
                                        ? new MigrationAction.Commit(
                                                record, record.arrivedAt(MigrationWorld.B, 1, moved))
                                        : new MigrationAction.Act(GuestAct.DISCARD));
                    }
                    case MigrationEvent.CommitWon _ -> instead(step, new MigrationAction.Act(GuestAct.RESUME));
                    case MigrationEvent.RecordSeen _ -> {
                        GuestAct act = attempt.isWon(record) ? GuestAct.RESUME : GuestAct.LOOK;
                        yield instead(step, new MigrationAction.Act(act));
                    }
                    case MigrationEvent.ActDone done
                    when done.act() == GuestAct.RESUME -> instead(step, new MigrationAction.Finish(moved));
                    default -> step;
                };
            }
        },
        RESTARTED_TARGET_CLAIMS_A_COMPLETE_COPY {
            @Override
            public Recovery.Verdict recover(
                    NodeId self, long incarnation, VmRecord record, Recovery.Situation situation) {
                boolean isBad = self.equals(MigrationWorld.B)
                        && situation.guest().equals(Optional.of(GuestState.ARRIVED))
                        && record.phase() instanceof Phase.Migrating;
                if (!isBad) {
                    return Recovery.decide(self, incarnation, record, situation);
                }
                MigrationResult moved = Attempt.of(record, self, incarnation)
                        .moved(new MigrationFigures(Duration.ZERO, Duration.ZERO, Duration.ZERO, 0));
                return new Recovery.Write(record.arrivedAt(self, incarnation, moved), true, false);
            }
        },
        TARGET_COMMITS_AFTER_TARGET_FAILED {
            @Override
            public MigrationStep<TargetMigration> target(
                    TargetMigration state, MigrationEvent.ForTarget event, Duration at) {
                MigrationStep<TargetMigration> step = state.on(event, at);
                boolean isBad = state.state() != TargetMigration.State.TELLING
                        && step.next().state() == TargetMigration.State.TELLING;
                VmRecord record = step.next().record;
                VmRecord arrived = record.arrivedAt(
                        MigrationWorld.B,
                        1,
                        state.attempt().moved(new MigrationFigures(Duration.ZERO, Duration.ZERO, Duration.ZERO, 0)));
                return also(step, isBad, new MigrationAction.Commit(record, arrived));
            }
        },
        TARGET_SAYS_FAILED_BEFORE_IT_HAS_LOOKED {
            @Override
            public MigrationStep<TargetMigration> target(
                    TargetMigration state, MigrationEvent.ForTarget event, Duration at) {
                boolean isBad = event instanceof MigrationEvent.ActFailed failed && failed.act() == GuestAct.RESUME;
                return also(state.on(event, at), isBad, new MigrationAction.SendTargetFailed("at once", ""));
            }
        },
        TARGET_TAKES_A_BROKEN_STREAM_FOR_A_HAND_OVER {
            @Override
            public MigrationStep<TargetMigration> target(
                    TargetMigration state, MigrationEvent.ForTarget event, Duration at) {
                boolean isBad = event instanceof MigrationEvent.StreamBroken
                        && state.state() == TargetMigration.State.RECEIVING;
                return isBad
                        ? state.on(new MigrationEvent.HandedOver(Duration.ZERO, Duration.ZERO, 0), at)
                        : state.on(event, at);
            }
        },
        COORDINATOR_NOTES_A_LOST_TARGET_AS_IF_NOTHING_HAD_RUN_THERE {
            @Override
            public MigrationResult.Outcome noteOfCoordinator() {
                return MigrationResult.Outcome.FAILED;
            }
        },
        REBOOTED_TARGET_NOTES_THAT_NOTHING_HAD_RUN_THERE {
            @Override
            public Recovery.Verdict recover(
                    NodeId self, long incarnation, VmRecord record, Recovery.Situation situation) {
                return Recovery.decide(
                        self,
                        incarnation,
                        record,
                        new Recovery.Situation(
                                situation.guest(),
                                situation.isSending(),
                                situation.isNew(),
                                situation.waited(),
                                situation.isAtomic(),
                                true));
            }
        },
        RESTARTED_SOURCE_TAKES_BACK_A_DEPARTED_GUEST {
            @Override
            public Recovery.Verdict recover(
                    NodeId self, long incarnation, VmRecord record, Recovery.Situation situation) {
                Recovery.Verdict verdict = Recovery.decide(self, incarnation, record, situation);
                boolean isBad = verdict instanceof Recovery.Wait
                        && situation.guest().isPresent()
                        && self.equals(MigrationWorld.A);
                if (!isBad) {
                    return verdict;
                }
                Attempt attempt = Attempt.of(record, self, incarnation);
                VmRecord next =
                        record.takenBackBy(self, incarnation, attempt.notMoved(AttemptFailure.failed("guessed", "")));
                return new Recovery.Write(next, true, false);
            }
        };

        private static <S> MigrationStep<S> instead(MigrationStep<S> step, MigrationAction action) {
            return new MigrationStep<>(step.next(), List.of(action), step.reasons());
        }

        private static <S> MigrationStep<S> also(MigrationStep<S> step, boolean isBad, MigrationAction action) {
            if (!isBad) {
                return step;
            }
            List<MigrationAction> actions = new ArrayList<>(step.actions());
            actions.add(action);
            return new MigrationStep<>(step.next(), actions, step.reasons());
        }
    }
}
