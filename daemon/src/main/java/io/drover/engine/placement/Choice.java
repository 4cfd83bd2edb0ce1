package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.text.Summaries;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** A placement decision for a VM. */
public sealed interface Choice {
    /**
     * A host that can take the VM.
     *
     * @param why why this host was chosen
     */
    record Chosen(NodeId target, String why) implements Choice {}

    /**
     * No host can take the VM.
     *
     * @param refusals each host's reason, sorted by host name
     */
    record Nowhere(List<Refusal> refusals) implements Choice {
        /** In characters. All steps of the largest drain, each with such a text, must fit in one transaction. */
        private static final int LONGEST = 500;

        public Nowhere {
            refusals = List.copyOf(refusals);
        }

        /** Returns the refusals on one line. A reason shared by many hosts appears once. */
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
     * Why one host cannot take the VM.
     *
     * @param why the reason with the host's own figures
     * @param reason the reason without figures, identical for all hosts that refuse on the same grounds
     * @param remedy what removes the reason; empty if the host is closed or barred, since placement does not know why
     */
    record Refusal(NodeId node, String why, String reason, String remedy) {
        /** The remedy for a lack of room. */
        public static final String MAKE_ROOM = "free memory on another node, or add a node";

        Refusal(NodeId node, String why, String remedy) {
            this(node, why, why, remedy);
        }
    }
}
