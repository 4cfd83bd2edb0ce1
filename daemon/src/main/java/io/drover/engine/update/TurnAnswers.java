package io.drover.engine.update;

import java.util.Optional;

/**
 * What a host has answered in its turn, as far as the leader has to know.
 *
 * @param isAwaited whether the turn has to wait for an answer
 * @param isUpToDate whether the host needs no turn
 * @param refusal why the update command would refuse the host
 */
public record TurnAnswers(boolean isAwaited, boolean isUpToDate, Optional<String> refusal) {
    /** Also what a coordinator of release 0.7.0 says, which asks nothing. */
    public static final TurnAnswers NONE = new TurnAnswers(false, false, Optional.empty());
}
