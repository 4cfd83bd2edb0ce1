package io.drover.engine.coordinator.view;

import io.drover.engine.coordinator.view.ReplicationAssessment.Script;
import io.drover.model.vm.Replication;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes Microsoft's steps for reversing replication after an unplanned failover. Drover takes none of them, because they
 * overwrite the old copy. They look up the authentication and the authorization entry, so they suit any setup. Pure.
 */
final class ReversalSteps {
    private ReversalSteps() {}

    /** Takes the copy that has been failed over to, and its host. */
    static List<Script> of(VmSpec vm, Replication promoted, String host) {
        String old = promoted.peer().isEmpty() ? "OLD-HOST" : promoted.peer();
        return List.of(block(old, vm, onOldHost()), block(host, vm, onNewHost(promoted, old)));
    }

    private static List<String> onOldHost() {
        return List.of(
                "$peer = (Get-VMReplication $vm).ReplicaServerName",
                "$entry = @((Get-VMReplicationAuthorizationEntry).AllowedPrimaryServer | Where-Object { $peer -like $_"
                        + " })",
                "if (-not $entry) { throw \"Allow $peer with Set-VMReplicationServer or"
                        + " New-VMReplicationAuthorizationEntry.\" }",
                "if ($vm.State -eq 'Saved') { Remove-VMSavedState $vm }",
                "Set-VMReplication $vm -AsReplica -AllowedPrimaryServer $entry[0]");
    }

    private static List<String> onNewHost(Replication promoted, String old) {
        String reverse = "Set-VMReplication $vm -Reverse -ReplicaServerName '" + old.replace("'", "''") + "'";
        List<String> lines = new ArrayList<>();
        if (promoted.isExtended()) {
            lines.add("Remove-VMReplication $vm -ReplicationRelationshipType Extended");
        }
        lines.addAll(List.of(
                "$replication = Get-VMReplication $vm",
                "if ($replication.State -eq 'FailedOverWaitingCompletion') { Complete-VMFailover $vm -Confirm:$false }",
                "if ($replication.AuthenticationType -eq 'Certificate') {",
                "  " + reverse + " -CertificateThumbprint (Get-VMReplicationServer).CertificateThumbprint",
                "} else {",
                "  " + reverse,
                "}",
                "Start-VMInitialReplication $vm"));
        return lines;
    }

    /** A console runs pasted lines one by one, even after an error. A script block stops at the first. */
    private static Script block(String host, VmSpec vm, List<String> body) {
        List<String> lines = new ArrayList<>(
                List.of("& {", "  $ErrorActionPreference = 'Stop'", "  $vm = Get-VM -Id " + vm.hypervisorId()));
        body.forEach(line -> lines.add("  " + line));
        lines.add("}");
        return new Script(host, lines);
    }
}
