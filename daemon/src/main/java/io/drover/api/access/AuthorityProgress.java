package io.drover.api.access;

import io.drover.proto.v1.AdvanceAuthorityResponse;
import io.drover.proto.v1.AuthorityStage;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * How far the replacement of an authority is, by what the nodes say of themselves. Pure.
 *
 * @param replaces the serial number of the old authority
 * @param leading a node that has the new authority; empty before the first stage and after the last
 * @param nodes by name; not empty
 */
record AuthorityProgress(
        String replaces,
        Optional<AdvanceAuthorityResponse> leading,
        SortedMap<String, AdvanceAuthorityResponse> nodes) {

    /**
     * Finds the replacement in progress. If two commands have each created an authority, all callers choose the same.
     *
     * @param asked the serial number of the authority to replace; empty for the present one
     */
    static AuthorityProgress of(SortedMap<String, AdvanceAuthorityResponse> nodes, String asked) {
        Optional<AdvanceAuthorityResponse> leading = nodes.values().stream()
                .filter(node -> !node.getNextSerial().isEmpty())
                .min(Comparator.comparing((AdvanceAuthorityResponse node) -> !node.getSwitched())
                        .thenComparing(AdvanceAuthorityResponse::getNextSerial));
        String present = nodes.values().iterator().next().getSerial();
        return new AuthorityProgress(
                leading.map(AdvanceAuthorityResponse::getSerial).orElse(asked.isEmpty() ? present : asked),
                leading,
                nodes);
    }

    /** Returns whether all nodes have the old authority or the new one. */
    boolean isConsistent() {
        Set<String> serials =
                nodes.values().stream().map(AdvanceAuthorityResponse::getSerial).collect(Collectors.toSet());
        return leading.map(node -> List.of(replaces, node.getNextSerial()).containsAll(serials))
                .orElse(serials.size() == 1);
    }

    /** Returns the stage that all nodes have entered. */
    AuthorityStage stage() {
        return Collections.min(nodes.values().stream().map(this::stageOf).toList());
    }

    AuthorityStage stageOf(AdvanceAuthorityResponse node) {
        if (!node.getSerial().equals(replaces)) {
            return AuthorityStage.AUTHORITY_STAGE_FINISHED;
        } else if (leading.filter(first -> first.getNextSerial().equals(node.getNextSerial()))
                .isEmpty()) {
            return AuthorityStage.AUTHORITY_STAGE_UNSPECIFIED;
        }
        return node.getSwitched() ? AuthorityStage.AUTHORITY_STAGE_SWITCHED : AuthorityStage.AUTHORITY_STAGE_TRUSTED;
    }

    /** Returns the stage that is in force in all processes of all nodes. */
    AuthorityStage completed() {
        AuthorityStage stage = stage();
        boolean isReloading = nodes.values().stream().anyMatch(node -> node.getReloading() && stageOf(node) == stage);
        return isReloading ? AuthorityStage.forNumber(Math.max(0, stage.getNumber() - 1)) : stage;
    }
}
