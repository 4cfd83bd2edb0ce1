package io.drover.hyperv.setup;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Generates the PowerShell script that a domain administrator runs to let hosts migrate VMs to each other. It sets up
 * constrained delegation with protocol transition ("use any authentication protocol") from every host to every other,
 * for the migration service and for disk files. Microsoft's "Set up hosts for live migration without Failover
 * Clustering" does the same manually in Active Directory Users and Computers.
 *
 * <p>The script changes nothing else, so it is safe to rerun, including after adding hosts.
 */
public final class DelegationScript {
    /** The service that receives VMs. */
    private static final String MIGRATION_SERVICE = "Microsoft Virtual System Migration Service";

    /** The service used to move disks and to access them on shares. */
    private static final String FILE_SERVICE = "cifs";

    /** The largest cluster size. A longer list is a mistake, and the script grows quadratically. */
    private static final int MOST_HOSTS = 64;

    private static final Pattern HARMLESS = Pattern.compile("[A-Za-z0-9 ./$-]*");

    private DelegationScript() {}

    /**
     * Returns the script for Windows PowerShell 5.1 with the ActiveDirectory module, in ASCII with {@code \n} line
     * endings. The text does not depend on the order of the hosts.
     *
     * @param hosts 2 to 64 distinct hosts, from any domains
     * @param fileServers the SMB servers that hold VMs, which a host reaches on behalf of the agent that calls it
     * @throws IllegalArgumentException if there are too few or too many hosts, or a duplicate
     */
    public static String of(List<HypervisorHost> hosts, List<HypervisorHost> fileServers) {
        check(hosts);
        List<HypervisorHost> sorted = hosts.stream()
                .sorted(Comparator.comparing(HypervisorHost::fullName))
                .toList();
        StringBuilder script = new StringBuilder(HEAD);
        for (HypervisorHost source : sorted) {
            List<String> services = Stream.concat(
                            sorted.stream()
                                    .flatMap(target ->
                                            target.equals(source) ? Stream.empty() : services(target).stream()),
                            fileServers.stream()
                                    .flatMap(server -> names(FILE_SERVICE, server))
                                    .sorted())
                    .distinct()
                    .toList();
            script.append(block(source, services));
        }
        return script.append(TAIL).toString();
    }

    static List<String> services(HypervisorHost target) {
        return Stream.concat(names(MIGRATION_SERVICE, target), names(FILE_SERVICE, target))
                .toList();
    }

    /** Returns a service's name in both short and full form, because callers may request either. */
    private static Stream<String> names(String service, HypervisorHost host) {
        return Stream.of(service + "/" + host.name(), service + "/" + host.fullName());
    }

    private static void check(List<HypervisorHost> hosts) {
        if (hosts.size() < 2 || hosts.size() > MOST_HOSTS) {
            throw new IllegalArgumentException(
                    "hosts for delegation: " + hosts.size() + " (expected: 2 to " + MOST_HOSTS + ")");
        }
        Set<HypervisorHost> seen = new HashSet<>();
        for (HypervisorHost host : hosts) {
            if (!seen.add(host)) {
                throw new IllegalArgumentException(
                        "hosts for delegation: " + host.fullName() + " is named twice (expected: each host once)");
            }
        }
    }

    private static String block(HypervisorHost source, List<String> services) {
        StringBuilder block = new StringBuilder();
        block.append("\n# ").append(source.fullName()).append('\n');
        block.append("Grant-Delegation -Name ").append(quoted(source.name()));
        block.append(" -Server ").append(quoted(source.domain())).append(" -Service @(\n");
        for (int i = 0; i < services.size(); i++) {
            block.append("    ").append(quoted(services.get(i)));
            block.append(i + 1 < services.size() ? ",\n" : "\n");
        }
        return block.append(")\n").toString();
    }

    /**
     * Returns a PowerShell literal in which only a doubled quote is special. The names are already validated, but this
     * stays safe even if that validation changes.
     */
    private static String quoted(String text) {
        if (!HARMLESS.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "text for a script: " + text + " (expected: letters, digits, spaces and ./$-)");
        }
        return "'" + text + "'";
    }

    private static final String HEAD = """
            # Lets these Hyper-V hosts move VMs to each other: constrained delegation with protocol transition.
            # Run as a domain administrator, where the module ActiveDirectory is installed. -WhatIf shows what would change.
            # May be run again: only what is missing is added. Nothing is removed.
            #Requires -Version 5.1
            #Requires -Modules ActiveDirectory
            [CmdletBinding(SupportsShouldProcess)]
            param()
            Set-StrictMode -Version 3.0
            $ErrorActionPreference = 'Stop'

            function Grant-Delegation {
                [CmdletBinding(SupportsShouldProcess)]
                param(
                    [Parameter(Mandatory)] [string] $Name,
                    [Parameter(Mandatory)] [string] $Server,
                    [Parameter(Mandatory)] [string[]] $Service
                )
                $attribute = 'msDS-AllowedToDelegateTo'
                $computer = Get-ADComputer -Identity $Name -Server $Server -Properties $attribute, 'TrustedToAuthForDelegation'
                $present = @($computer.$attribute)
                $missing = @($Service | Where-Object { $_ -notin $present })
                if ($missing.Count -gt 0 -and $PSCmdlet.ShouldProcess("$Name.$Server", "delegate to $($missing -join ', ')")) {
                    Set-ADComputer -Identity $computer -Server $Server -Add @{ 'msDS-AllowedToDelegateTo' = [string[]] $missing }
                }
                if (-not $computer.TrustedToAuthForDelegation -and
                    $PSCmdlet.ShouldProcess("$Name.$Server", 'allow any authentication protocol')) {
                    Set-ADAccountControl -Identity $computer -Server $Server -TrustedToAuthForDelegation $true
                }
            }
            """;

    private static final String TAIL = """

            Write-Output 'Done. It takes effect once domain controllers have replicated it and hosts have new tickets:'
            Write-Output 'up to 15 minutes, or at once after "klist purge -li 0x3e7" on each host.'
            """;
}
