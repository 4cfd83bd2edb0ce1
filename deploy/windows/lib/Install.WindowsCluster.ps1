# Part of Install-Drover.ps1: what differs on a node of a Windows failover cluster.

# In a domain, only an installation for VMs of Drover's own has the firewall rule. An upgrade runs without options, and
# has to keep that choice.
function Test-OwnVmsWanted {
    $OwnVms -or $Share.Count -gt 0 -or $MigrationNetwork.Count -gt 0 -or $AllowClosingHandles -or
        ($isInDomain -and (Test-FirewallRule -Name $firewallRules.Migration))
}

# Returns the full names of the Windows cluster's other nodes. They are all in one domain, or all in none.
function Get-OtherWindowsNode {
    if ($windowsCluster.Trouble -and $isForRolesOnly) {
        throw ("$($windowsCluster.Trouble)`nNothing was changed. Start the cluster service (Start-Service ClusSvc) and run this command again, " +
            'or name the other hosts with -OtherHosts. If this host has left that cluster, run Clear-ClusterNode.')
    }
    $windowsCluster.OtherNodes | Where-Object { $_ -ne $WitnessHost.Split('.')[0] } | ForEach-Object { Get-FullName -Name $_ }
}

# Returns the plan's first lines.
function Get-WindowsClusterPlan {
    $name = if ($windowsCluster.Name) { "the Windows cluster $($windowsCluster.Name)" } else { 'a Windows cluster' }
    "$fullName is a node of $name.$(if ($OtherHosts.Count -gt 0) { " The other hosts are $($OtherHosts -join ', ')." })"
    if ($isForRolesOnly) {
        "Windows keeps its roles, and the live migration settings stay as they are. For VMs of Drover's own, add -OwnVms."
    }
}

# A node can be up before its agent has read the Windows cluster. Until then, it would be verified as a standalone host.
function Wait-WindowsMembership {
    for ($tries = 0; $tries -lt 15; $tries++) {
        $own = (Get-ClusterStatus).nodes | Where-Object { $_.name -eq $fullName.Split('.')[0] }
        if ($own -and $own.PSObject.Properties['windows'] -and $own.windows) {
            return $true
        }
        Start-Sleep -Seconds 2
    }
    $false
}

function Assert-WindowsNode {
    if ($windowsCluster.Trouble -or -not (Wait-WindowsMembership)) {
        Write-Warning "$fullName was not verified, because its agent has not read the Windows cluster. Later, run: drover host verify"
        return
    }
    $node = $fullName.Split('.')[0]
    $failure = 'The node is up, but its verification failed. If Drover has VMs of its own, add -OwnVms'
    Invoke-Drover -Argument 'host', 'verify', '--node', $node -JavaHome $JavaHome -Failure $failure
    Write-Output "The agent of $fullName reaches the Windows cluster."
}
