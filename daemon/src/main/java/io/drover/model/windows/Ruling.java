package io.drover.model.windows;

import io.drover.model.Finding;
import io.drover.model.Grade;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An answer about a node of a Windows cluster, with its reasons, which are empty for a yes. */
public record Ruling(Grade grade, List<Finding<ConcernKind>> reasons) {

    public Ruling {
        reasons = List.copyOf(reasons);
    }

    /** Judges the concerns by their effect on one action. The worst grade wins, and its concerns are the reasons. */
    public static Ruling of(Stream<Finding<ConcernKind>> concerns, Function<ConcernKind, Finding.Effect> onAction) {
        TreeMap<Grade, List<Finding<ConcernKind>>> byGrade = concerns.map(
                        concern -> concern.withEffect(onAction.apply(concern.kind())))
                .collect(Collectors.groupingBy(concern -> concern.effect().grade(), TreeMap::new, Collectors.toList()));
        byGrade.put(Grade.YES, List.of());
        return new Ruling(byGrade.lastKey(), byGrade.lastEntry().getValue());
    }

    /** Returns the first reason, worded to follow "because"; empty for a yes. */
    public Optional<String> why() {
        return reasons.stream().map(Finding::text).findFirst();
    }
}
