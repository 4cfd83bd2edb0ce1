package io.drover.model;

import java.util.Optional;

/**
 * What a check has found, and what that means for the action that it was asked about. Immutable.
 *
 * <p>Checks of a move, of a host's setup, of a Windows cluster and of a rolling update all answer with findings. The
 * other type of "why not" is {@link io.drover.model.problem.Obstacle Obstacle}, with which the coordinator says why it
 * does not place a VM on a host.
 *
 * @param <K> the checker's kinds of finding; a string where hypervisors name their own
 * @param text what was found; only people read it
 * @param remedy the suggested fix; empty if none is known or needed
 * @param subject the host or part that was checked; empty if the question names it
 * @param peer a second host that the finding involves, such as the target of a move
 * @param isLasting whether the checker has seen enough to say that it will not pass in a moment
 */
public record Finding<K>(
        K kind, Effect effect, String text, String remedy, String subject, Optional<String> peer, boolean isLasting) {

    /** What a finding does to an action, from the mildest to the worst. */
    public enum Effect {
        NONE,
        /** A person is told, and may go on. */
        WARNS,
        /** Nobody can tell whether the action is safe, or would work. */
        UNCHECKED,
        /** The action would not work, but a try does no harm. */
        DEFEATS,
        /** The action must not begin, because it could cost quorum or data. */
        BLOCKS;

        /** Returns whether the action is safe and would work. An unchecked action never gets a yes. */
        public Grade grade() {
            return switch (this) {
                case NONE, WARNS -> Grade.YES;
                case UNCHECKED -> Grade.NOT_CHECKED;
                case DEFEATS, BLOCKS -> Grade.NO;
            };
        }
    }

    public static <K> Finding<K> of(K kind, Effect effect, String text, String remedy) {
        return new Finding<>(kind, effect, text, remedy, "", Optional.empty(), false);
    }

    /** Creates a finding that would make the action fail. */
    public static <K> Finding<K> defeating(K kind, String text, String remedy) {
        return of(kind, Effect.DEFEATS, text, remedy);
    }

    /** Creates a finding that lets the action go on. */
    public static <K> Finding<K> warning(K kind, String text, String remedy) {
        return of(kind, Effect.WARNS, text, remedy);
    }

    /** Returns whether the action is known to fail or to be unsafe. False is no yes: the effect may be unchecked. */
    public boolean rulesOut() {
        return effect.grade() == Grade.NO;
    }

    public Finding<K> about(String subject) {
        return new Finding<>(kind, effect, text, remedy, subject, peer, isLasting);
    }

    /** Returns a copy that involves this second host. An empty name stands for no host. */
    public Finding<K> withPeer(String host) {
        return new Finding<>(
                kind, effect, text, remedy, subject, host.isEmpty() ? Optional.empty() : Optional.of(host), isLasting);
    }

    public Finding<K> withEffect(Effect effect) {
        return new Finding<>(kind, effect, text, remedy, subject, peer, isLasting);
    }

    public Finding<K> withText(String text) {
        return new Finding<>(kind, effect, text, remedy, subject, peer, isLasting);
    }

    public Finding<K> lasting(boolean isLasting) {
        return new Finding<>(kind, effect, text, remedy, subject, peer, isLasting);
    }
}
