package io.drover.engine.coordinator.view;

import io.drover.model.remedy.Remedy;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationFindingKind;
import io.drover.model.vm.ReplicationHealth;
import java.util.Comparator;
import java.util.List;

/**
 * The state of one VM's replication, and what is wrong with it.
 *
 * @param findings sorted, the worst first
 */
public record ReplicationAssessment(Replication facts, List<Finding> findings) {
    /** One thing that is wrong, and what to do about it. */
    public record Finding(ReplicationFindingKind kind, String text, Remedy remedy, List<Script> steps) {
        /** Creates a finding whose remedy needs no script. */
        public Finding(ReplicationFindingKind kind, String text, String remedy) {
            this(kind, text, Remedy.of(remedy), List.of());
        }
    }

    /** Lines of PowerShell for an administrator to run on one host. */
    public record Script(String host, List<String> lines) {}

    public ReplicationAssessment {
        findings = findings.stream()
                .sorted(Comparator.comparing(finding -> finding.kind().health(), Comparator.reverseOrder()))
                .toList();
    }

    public ReplicationHealth health() {
        return findings.isEmpty()
                ? ReplicationHealth.OK
                : findings.get(0).kind().health();
    }
}
