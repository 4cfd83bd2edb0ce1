package io.drover.engine.placement;

import io.drover.model.Grade;
import io.drover.model.NodeId;
import io.drover.model.problem.Doubt;
import io.drover.model.problem.MoveObstacles;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import java.util.Optional;

/**
 * Whether one {@link MoveCondition} holds.
 *
 * @param obstacle empty for a yes. If it is a no and names a host, its words follow that host's name
 * @param isTried whether a move is made all the same if no better host is left; true unless a failure is certain
 * @param doubt what a host could not find out, if the status follows that
 */
public record MoveAnswer(Grade grade, Optional<Obstacle> obstacle, boolean isTried, Optional<Doubt> doubt) {

    static final MoveAnswer YES = new MoveAnswer(Grade.YES, Optional.empty(), true, Optional.empty());

    /** Takes an obstacle whose words are a whole sentence. */
    static MoveAnswer no(Obstacle obstacle) {
        return new MoveAnswer(Grade.NO, Optional.of(obstacle), false, Optional.empty());
    }

    static MoveAnswer no(Host host, Obstacle lack) {
        return no(lack.at(host.id()));
    }

    /** Answers no, although a move there is better than none. */
    static MoveAnswer rather(Host host, Obstacle lack) {
        return new MoveAnswer(Grade.NO, Optional.of(lack.at(host.id())), true, Optional.empty());
    }

    public static MoveAnswer notChecked(Obstacle obstacle) {
        return new MoveAnswer(Grade.NOT_CHECKED, Optional.of(obstacle), true, Optional.empty());
    }

    static MoveAnswer unread(Host host, String what) {
        return notChecked(MoveObstacles.unread(host.id(), what));
    }

    static MoveAnswer doubted(NodeId host, Doubt doubt) {
        return new MoveAnswer(
                Grade.NOT_CHECKED, Optional.of(Obstacles.notKnown(host, doubt)), true, Optional.of(doubt));
    }

    boolean isYes() {
        return grade == Grade.YES;
    }

    /** Returns the worse of two answers, or this one if they are alike. */
    MoveAnswer and(MoveAnswer other) {
        boolean isWorse = other.grade.compareTo(grade) > 0 || (isTried && !other.isTried);
        return isWorse ? other : this;
    }

    /** Returns the obstacle as a sentence that follows "because"; empty for a yes. */
    public String why() {
        return obstacle.map(found -> found.host()
                        .filter(_ -> grade == Grade.NO)
                        .map(host -> host + " " + found.why())
                        .orElse(found.why()))
                .orElse("");
    }
}
