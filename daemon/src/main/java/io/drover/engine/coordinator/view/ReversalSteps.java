package io.drover.engine.coordinator.view;

import io.drover.engine.coordinator.view.ReplicationAssessment.Script;
import io.drover.model.NodeId;
import io.drover.model.text.ShellWords;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes Microsoft's steps for reversing replication after an unplanned failover. Drover takes none of them, because they
 * overwrite the old copy. They look up the authentication and the authorization entry, so they suit any setup. Pure.
 */
public final class ReversalSteps {
    private ReversalSteps() {}

    private record Promoted(VmSpec vm, Replication copy) {}

    /**
     * Returns the scripts for all VMs that have failed over to a host, in the order to run them: one for each old host,
     * and one for this host after it. A VM whose copies conflict is left out, because its old copy may be the one to keep.
     */
    public static List<Script> of(NodeView host, ClusterView view) {
        SortedMap<String, List<Promoted>> byOldHost = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (VmRecord vm : hasPromoted(host) ? view.vms().values() : List.<VmRecord>of()) {
            if (Replicas.isOn(vm, host.id()) && vm.otherCopies().stream().noneMatch(OtherCopy::isInConflict)) {
                host.abilities()
                        .replicationOf(vm.spec())
                        .filter(copy -> copy.role() == ReplicationRole.PROMOTED)
                        .ifPresent(copy -> byOldHost
                                .computeIfAbsent(oldHost(copy), _ -> new ArrayList<>())
                                .add(new Promoted(vm.spec(), copy)));
            }
        }
        return byOldHost.values().stream()
                .flatMap(vms -> of(vms, host.id()).stream())
                .toList();
    }

    private static boolean hasPromoted(NodeView host) {
        return host.abilities().replications().values().stream()
                .anyMatch(copy -> copy.role() == ReplicationRole.PROMOTED);
    }

    /** Returns the scripts for one VM. Takes the copy that has been failed over to, and its host. */
    static List<Script> of(VmSpec vm, Replication promoted, NodeId host) {
        return of(List.of(new Promoted(vm, promoted)), host);
    }

    private static List<Script> of(List<Promoted> vms, NodeId host) {
        String old = oldHost(vms.get(0).copy);
        return List.of(script(old, vms, onOldHost()), script(host.value(), vms, onNewHost(vms, old)));
    }

    private static String oldHost(Replication promoted) {
        return promoted.peer().isEmpty() ? "OLD-HOST" : promoted.peer();
    }

    private static List<String> onOldHost() {
        return List.of(
                "if ($vm.ReplicationMode -eq 'Replica') { continue }",
                "$peer = (Get-VMReplication $vm).ReplicaServerName",
                "$entry = @((Get-VMReplicationAuthorizationEntry).AllowedPrimaryServer | Where-Object { $peer -like $_"
                        + " })",
                "if (-not $entry) { throw \"Allow $peer with Set-VMReplicationServer or"
                        + " New-VMReplicationAuthorizationEntry.\" }",
                "if ($vm.State -eq 'Saved') { Remove-VMSavedState $vm }",
                "Set-VMReplication $vm -AsReplica -AllowedPrimaryServer $entry[0]");
    }

    private static List<String> onNewHost(List<Promoted> vms, String old) {
        String reverse = "Set-VMReplication $vm -Reverse -ReplicaServerName " + ShellWords.powerShell(old);
        List<String> extended = vms.stream()
                .filter(each -> each.copy.isExtended())
                .map(each -> ShellWords.powerShell(each.vm.hypervisorId()))
                .toList();
        List<String> lines = new ArrayList<>();
        if (!extended.isEmpty()) {
            lines.add("if ($id -in " + String.join(", ", extended)
                    + ") { Remove-VMReplication $vm -ReplicationRelationshipType Extended }");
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

    /** A console runs pasted lines one by one, even after an error. Here an error ends the steps of its VM, and no others. */
    private static Script script(String host, List<Promoted> vms, List<String> body) {
        List<String> lines =
                new ArrayList<>(List.of("& {", "  $ErrorActionPreference = 'Stop'", "  $vms = [ordered]@{"));
        vms.forEach(each -> lines.add("    " + ShellWords.powerShell(each.vm.hypervisorId()) + " = "
                + ShellWords.powerShell(each.vm.id().value())));
        lines.addAll(List.of("  }", "  foreach ($id in $vms.Keys) {", "    try {", "      $vm = Get-VM -Id $id"));
        body.forEach(line -> lines.add("      " + line));
        lines.addAll(List.of(
                "    } catch {", "      Write-Error \"$($vms[$id]): $_\" -ErrorAction Continue", "    }", "  }", "}"));
        return new Script(host, lines);
    }
}
