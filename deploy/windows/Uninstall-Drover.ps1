<#
.SYNOPSIS
Removes Drover's service, scheduled tasks, firewall rules, shutdown script and entries in the PATH from this host. Restores
the services' shutdown order, and the VMs' automatic start and recovery actions. Data stays unless -RemoveData is given.

.DESCRIPTION
If the host runs highly available VMs of Drover's own, first evict it (drover node leave --for-good), or suspend automatic
failover (drover failover suspend). Otherwise the watchdog process,
which continues after the service stops, would pause the highly available VMs on this host. If the watchdog process is
still active, the script restarts the service and removes nothing.

The account drover$, or drover in a workgroup, leaves the host's administrator groups. The WinRM listener and its
certificate, the live migration, log and power settings, and other permissions are kept, because other programs may rely
on them.

Safe to run again. The script asks for confirmation before each step, unless you specify -Confirm:$false.

.PARAMETER RevokeFileServerRights
Removes the service account from the Administrators group of each file server where this host's installation added it.
All hosts share that account, so use this switch only when you remove the whole cluster.

.PARAMETER RemoveData
Also deletes ProgramData\Drover, which contains the logs, the configuration, the node's lease and voting state, and any
ZooKeeper data. Use this switch only after evicting the node (drover node leave --for-good).

.EXAMPLE
.\Uninstall-Drover.ps1 -WhatIf
#>
#Requires -Version 5.1
#Requires -RunAsAdministrator
[CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High')]
param([switch] $RemoveData, [switch] $RevokeFileServerRights)
Set-StrictMode -Version 3.0
$ErrorActionPreference = 'Stop'

. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Layout.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\FileServerRights.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\LocalGroups.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\SearchPaths.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\ServiceTasks.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\ShutdownOrder.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\ShutdownScript.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Uninstall.Vms.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\WindowsCluster.ps1')

# A guard keeps its lock file open. Without protected VMs, it ends with the agent. The wait is short, because the agent
# may have to return within its minute.
function Test-Guard {
    if (-not (Test-Path -LiteralPath $dataFolder)) {
        return $false
    }
    foreach ($lock in @(Get-ChildItem -LiteralPath $dataFolder -Filter 'guard.lock' -Recurse)) {
        for ($seconds = 0; ; $seconds++) {
            try {
                [System.IO.File]::Open($lock.FullName, 'Open', 'Read', 'None').Dispose()
                break
            } catch [System.IO.IOException] {
                if ($seconds -ge 5) {
                    return $true
                }
                Start-Sleep -Seconds 1
            }
        }
    }
    $false
}

# A ZooKeeper server outlives an agent that has crashed. Its file has the process ID and the start time, which tells it
# from a later process with the same ID.
function Stop-ZooKeeper {
    [CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High')]
    param()

    foreach ($file in @(Get-ChildItem -LiteralPath $dataFolder -Filter 'server.pid' -Recurse | Where-Object { $_.Directory.Name -eq 'zookeeper' })) {
        try {
            $lines = [System.IO.File]::ReadAllLines($file.FullName)
            $process = Get-Process -Id $lines[0]
            $offset = $process.StartTime.ToUniversalTime() - ([datetimeoffset] $lines[1]).UtcDateTime
        } catch {
            Write-Verbose "$($file.FullName) names no running process. $_"
            continue
        }
        if ($offset.Duration().TotalSeconds -le 2 -and $PSCmdlet.ShouldProcess("ZooKeeper server, process $($process.Id)", 'end')) {
            Stop-Process -InputObject $process -Force -Confirm:$false
            if (-not $process.WaitForExit(30000)) {
                throw "Drover's ZooKeeper server (process $($process.Id)) does not end. Restart the host, then run this script again."
            }
        }
    }
}

$service = Get-Service -Name $serviceName -ErrorAction SilentlyContinue
if ($null -ne $service -and $PSCmdlet.ShouldProcess("service $serviceName", 'stop and remove')) {
    $wasRunning = $service.Status.ToString() -ne 'Stopped'
    if ($wasRunning) {
        Stop-Service -Name $serviceName
    }
    if (Test-Guard) {
        if ($wasRunning) {
            Start-Service -Name $serviceName
        }
        throw "Nothing was removed: the watchdog process is still active, and would pause the highly available VMs on this host. While the service is running, evict the host (drover node leave --for-good), or suspend automatic failover to keep the VMs running here (drover failover suspend --reason TEXT). If the cluster is unreachable, turn the VMs off. Then run this script again."
    }
    $account = (Get-CimInstance -ClassName 'Win32_Service' -Filter "Name = '$serviceName'").StartName
    & $procrun "//DS//$serviceName"
    if ($LASTEXITCODE -ne 0) {
        throw "The service $serviceName could not be removed (prunsrv.exe exited with $LASTEXITCODE). Close the Services console, then run this script again."
    }
    # The other hosts could otherwise still control this one. An account of another name may serve other programs.
    if ($account -match '\\drover\$?$') {
        Remove-FromGroup -Member ($account -replace '^\.\\', "$env:COMPUTERNAME\")
    }
} elseif ($null -ne $service -and -not $WhatIfPreference) {
    # Without its firewall rules, an agent that stays would lose its lease.
    return
}
Unregister-ServiceTask
Unregister-UpdateTask
if (Test-Path -LiteralPath $dataFolder) {
    Stop-ZooKeeper
}
foreach ($rule in $firewallRules.Values) {
    if ($null -ne (Get-NetFirewallRule -Name $rule -ErrorAction SilentlyContinue) -and
        $PSCmdlet.ShouldProcess("firewall rule $rule", 'remove')) {
        Remove-NetFirewallRule -Name $rule
    }
}
Set-ShutdownScript
Restore-ShutdownOrder
if ($null -ne (Get-Service -Name 'vmms' -ErrorAction SilentlyContinue)) {
    Restore-AutomaticAction
}
Set-SearchPath -IsWanted $false
if (Test-WindowsNodePaused) {
    Write-Warning "This node stays paused in its Windows cluster until you run: Resume-ClusterNode -Name $env:COMPUTERNAME"
}
if ($RevokeFileServerRights) {
    Revoke-HandleClosing
} else {
    Write-KeptGrant
}
if ($RemoveData -and (Test-Path -LiteralPath $dataFolder) -and $PSCmdlet.ShouldProcess($dataFolder, 'delete all node data')) {
    if (Test-Guard) {
        throw "The watchdog process is still monitoring VMs on this host and needs $dataFolder, so no data was deleted. Move the VMs away or turn them off, then run this script again."
    }
    Remove-Item -LiteralPath $dataFolder -Recurse -Force
} elseif (Test-Path -LiteralPath $dataFolder) {
    Write-Output "Data and logs were left in $dataFolder."
}
