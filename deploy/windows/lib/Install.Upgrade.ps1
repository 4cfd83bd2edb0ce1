# Part of Install-Drover.ps1: replaces the running agent with that of this package.
# The watchdog process renews the lease for a minute meanwhile, so VMs keep running and failover stays on.

# Returns the status as this host's agent gives it, or nothing.
function Get-OwnStatus {
    try {
        ConvertFrom-Json -InputObject (-join (Invoke-Drover -Argument 'service', 'status', '--config', """$ConfigPath""", '-o', 'json' -JavaHome $JavaHome))
    } catch {
        Write-Verbose "The agent does not answer. $_"
    }
}

# A second agent that is away, as in an upgrade of its own, may leave the hosts without the votes for their leases.
function Assert-Upgrade {
    $status = if ("$((Get-Service -Name $serviceName).Status)" -eq 'Running') { Get-OwnStatus }
    $away = @(if ($status) { $status.nodes | Where-Object { $_.state -in 'Isolated', 'Joining' -and $_.name -ne $status.answeredBy } })
    if ($away.Count -gt 0 -and -not $Force) {
        throw "Nothing was changed, because the cluster is waiting for $($away.name -join ', '). Upgrade one node at a time. Run this script again when each node is up or down, or add -Force."
    }
    Write-Output "Upgrading this node from $($installed.Root) to $root. Its VMs keep running."
}

# Returns whether the node has rejoined. A service that has stopped will not.
function Wait-Rejoined {
    for ($tries = 0; $tries -lt 60 -and "$((Get-Service -Name $serviceName).Status)" -ne 'Stopped'; $tries++) {
        $status = Get-OwnStatus
        if ($status -and ($status.nodes | Where-Object { $_.name -eq $status.answeredBy -and $_.state -in 'Up', 'Paused', 'Quarantined' })) {
            return $true
        }
        Start-Sleep -Seconds 2
    }
    $false
}

# The previous agent has to be back within the watchdog process's minute.
function Restore-PreviousAgent {
    param([string] $Cause)

    try {
        $result = Set-ServicePackage -Package $installed.Root
        if ($result -ne 0) {
            Write-Warning "The service still needs $procrun (Win32_Service.Change returned $result)."
        }
        Start-Service -Name $serviceName
    } catch {
        throw "Neither the new agent nor the previous one starts, so this host will pause its highly available VMs. See $dataFolder\logs. $Cause $_"
    }
    throw "The new agent does not start, so the previous one runs again. See $dataFolder\logs. $Cause"
}

function Restart-UpgradedAgent {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    $isStopped = "$((Get-Service -Name $serviceName).Status)" -eq 'Stopped'
    if (($isStopped -and $installed.StartType -ne 'Automatic') -or -not $PSCmdlet.ShouldProcess("service $serviceName", 'restart')) {
        return
    }
    if (-not $isStopped) {
        Stop-Service -Name $serviceName
    }
    try {
        Start-Service -Name $serviceName
    } catch {
        Restore-PreviousAgent -Cause "$_"
    }
    if (Wait-Rejoined) {
        Write-Output "This node is upgraded. Delete $($installed.Root) after the next reboot."
    } elseif ("$((Get-Service -Name $serviceName).Status)" -eq 'Stopped') {
        Restore-PreviousAgent -Cause 'It has exited.'
    } else {
        throw "The new agent runs, but has not rejoined the cluster. Upgrade no other node until it has. See $dataFolder\logs."
    }
}
