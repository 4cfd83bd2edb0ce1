<#
.SYNOPSIS
Removes Drover's service, firewall rules and entries in the PATH from this host. Data stays unless -RemoveData is given.

.DESCRIPTION
Drain the host first (drover node drain). The agent's guard outlives the service, and pauses clustered VMs that are
still here when the lease ends.
The WinRM listener and its certificate, live migration and power settings and account rights stay,
because other programs may now rely on them.
Safe to run again. Asks before each step, unless given -Confirm:$false.

.PARAMETER RemoveData
Also deletes ProgramData\Drover, which holds the logs, the configuration, the node's promises to its cluster and any
ZooKeeper data. Use it only after removing the node from its cluster (drover node remove).

.EXAMPLE
.\Uninstall-Drover.ps1 -WhatIf
#>
#Requires -Version 5.1
#Requires -RunAsAdministrator
[CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High')]
param([switch] $RemoveData)
Set-StrictMode -Version 3.0
$ErrorActionPreference = 'Stop'

. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Layout.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\SearchPaths.ps1')

# A guard keeps its lock file open. Without guests, it ends soon after the agent.
function Wait-Guard {
    foreach ($lock in @(Get-ChildItem -LiteralPath $dataFolder -Filter 'guard.lock' -Recurse)) {
        for ($seconds = 0; ; $seconds++) {
            try {
                [System.IO.File]::Open($lock.FullName, 'Open', 'Read', 'None').Dispose()
                break
            } catch [System.IO.IOException] {
                if ($seconds -ge 15) {
                    throw "The guard still watches VMs on this host and needs $dataFolder, so no data was deleted. Move the VMs away or turn them off, then run this script again."
                }
                Start-Sleep -Seconds 1
            }
        }
    }
}

$service = Get-Service -Name $serviceName -ErrorAction SilentlyContinue
if ($null -ne $service -and $PSCmdlet.ShouldProcess("service $serviceName", 'stop and remove')) {
    if ($service.Status.ToString() -ne 'Stopped') {
        Stop-Service -Name $serviceName
    }
    & $procrun "//DS//$serviceName"
    if ($LASTEXITCODE -ne 0) {
        throw "The service $serviceName could not be removed (prunsrv.exe exited with $LASTEXITCODE). Close the Services console, then run this script again."
    }
}
foreach ($rule in $firewallRules.Values) {
    if ($null -ne (Get-NetFirewallRule -Name $rule -ErrorAction SilentlyContinue) -and
        $PSCmdlet.ShouldProcess("firewall rule $rule", 'remove')) {
        Remove-NetFirewallRule -Name $rule
    }
}
Set-SearchPath -IsWanted $false
if ($RemoveData -and (Test-Path -LiteralPath $dataFolder) -and $PSCmdlet.ShouldProcess($dataFolder, 'delete all node data')) {
    Wait-Guard
    Remove-Item -LiteralPath $dataFolder -Recurse -Force
} elseif (Test-Path -LiteralPath $dataFolder) {
    Write-Output "Data and logs were left in $dataFolder."
}
