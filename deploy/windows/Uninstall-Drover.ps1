<#
.SYNOPSIS
Removes Drover's service and firewall rules from this host. Data stays unless -RemoveData is given.

.DESCRIPTION
VMs keep running under Hyper-V. Drain the host first (drover node drain), or its VMs are left unprotected.
The WinRM listener, live migration settings and account rights stay, because other programs may now rely on them.
Safe to run again.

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
if ($RemoveData -and (Test-Path -LiteralPath $dataFolder) -and $PSCmdlet.ShouldProcess($dataFolder, 'delete all node data')) {
    Remove-Item -LiteralPath $dataFolder -Recurse -Force
} elseif (Test-Path -LiteralPath $dataFolder) {
    Write-Output "Data and logs were left in $dataFolder."
}
