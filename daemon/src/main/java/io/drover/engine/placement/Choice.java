package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.Summaries;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** The answer to where a VM should go. */
public sealed interface Choice {
    /**
     * A host that may have it.
     *
     * @param target the host
     * @param why why this one
     */
    record Chosen(NodeId target, String why) implements Choice {}

    /**
     * No host may have it.
     *
     * @param refusals for each host, why not; in the order of names
     */
    record Nowhere(List<Refusal> refusals) implements Choice {
        /** Characters: the steps of the largest drain, each with such a text, must fit into one transaction. */
        private static final int LONGEST = 500;

        /** Copies the list. */
        public Nowhere {
            refusals = List.copyOf(refusals);
        }

        /** The refusals in one line. A reason that many hosts share is told once. */
        public String text() {
            if (refusals.isEmpty()) {
                return "there is no other node";
            }
            Map<String, List<NodeId>> byReason = refusals.stream()
                    .collect(Collectors.groupingBy(
                            Refusal::reason, Collectors.mapping(Refusal::node, Collectors.toList())));
            StringJoiner text = new StringJoiner("; ");
            for (Refusal refusal : refusals) {
                List<NodeId> alike = byReason.getOrDefault(refusal.reason(), List.of());
                if (alike.size() <= Summaries.NAMES_LISTED) {
                    text.add(refusal.node() + ": " + refusal.why());
                } else if (alike.get(0).equals(refusal.node())) {
                    text.add(Summaries.names(alike) + ": each " + refusal.reason());
                }
            }
            return Summaries.cut(text.toString(), LONGEST);
        }
    }

    /**
     * Why one host may not have it.
     *
     * @param node the host
     * @param why with the host's own figures
     * @param reason without them: the same for all hosts that refuse alike
     */
    record Refusal(NodeId node, String why, String reason) {
        Refusal(NodeId node, String why) {
            this(node, why, why);
        }
    }
}
