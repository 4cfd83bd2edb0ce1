# Runs the commands of docs/install.md as they stand there: with StandIn.ps1 for Windows, real agents, and fresh
# emulated Hyper-V hosts. deploy/check-powershell starts this, with an empty folder in $env:STAND_IN.
# Follow-WindowsCluster.ps1 has the tutorial for a Windows cluster.
param([ValidateSet(2, 3)] [int] $HostCount)
$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/Manual.ps1"
. "$PSScriptRoot/HostChanges.ps1"
# The emulator spreads the VMs over the first hosts, so hv4 and hv5 are empty.
$hosts = 1..($HostCount -eq 2 ? 2 : 5) | ForEach-Object { "hv$_" }
$nodes = 'hv1', 'hv2', ($HostCount -eq 2 ? 'fs' : 'hv3')
$vmCount = $HostCount -eq 2 ? 4 : 3
$testFailoverHost = 'hv3'
$skipped = $HostCount -eq 2 ? ': ([1-3]\.|Test failover)' : ': (Only two hosts|Test failover)'

# Takes one thing away from hv2 at a time, which the agents must then name.
function Test-Verification {
    $lacks = @{
        listener = 'hv2*connection broke'; administrator = 'hv2*may use WinRM'; share = 'full control of the share'
        delegation = 'delegation'; firewall = '6600'; migration = 'migrations are disabled'; kerberos = 'CredSSP'
        networks = 'no address of the host is in a migration network'
    }
    foreach ($part in $lacks.Keys) {
        Send-Control 'host/setup' @{ host = 'hv2'; $part = $part -eq 'networks' ? '' : $false }
        $said = (& "$package/bin/drover.cmd" host verify --node hv2 -o json 2>&1) -join ' '
        if ($LASTEXITCODE -ne 3 -or $said -notlike "*$($lacks[$part])*") { throw "Without its $part, the verification of hv2 says: $said" }
        Sync-Emulator
    }
}

function Invoke-Step([string] $Command, [string] $On) {
    if ($Command -like 'drover vm add*' -and $HostCount -eq 2) {
        Use-Host $On
        Test-Verification
        Wait-Until 'the cluster is healthy' { (Get-Status).health -eq 'Healthy' }
    }
    Invoke-Line $Command $On
    if ($Command -like 'drover vm add*') {
        Wait-Until 'all VMs still run' { @((Get-Status).vms | Where-Object state -eq 'Running').Count -eq $vmCount }
    } elseif ($Command -like '*\Install-Drover.ps1*' -and $HostCount -eq 3 -and $On -ne 'hv3') {
        Clear-Content "$env:STAND_IN/changes"
        Invoke-Line $Command $On | Out-Null
        if ((Get-Content "$env:STAND_IN/changes") -match '^(new|start|stop|remove|trust|add|update) ') { throw 'A second run is not harmless.' }
    }
}

function Stop-Host([string] $Name) {
    if (@(Get-Running $Name).Count -eq 0) { throw "$Name has no VM that could fail over." }
    Send-Control 'power-off' @{ host = $Name }
    Stop-Agent $Name
    Wait-Until 'all VMs run on the other hosts' { @($hosts | ForEach-Object { Get-Running $_ }).Count -eq $vmCount }
}

function Start-Host([string] $Name) {
    Use-Host $Name
    Send-Control 'power-on' @{ host = $Name }
    $null = & "$package/bin/prunsrv.exe" '//ES//drover-agent'
    Wait-Until "$Name has no stale registration, and the cluster is healthy" { @(Get-EmulatedVm $Name).Count -eq 0 -and (Get-Status).health -eq 'Healthy' }
}

function Assert-AsBefore {
    $vms = @($hosts | ForEach-Object { Get-EmulatedVm $_ })
    $right = @($vms | Where-Object { "$($_.State) $($_.AutomaticStartupAction) $($_.AutomaticRecoveryAction) $($_.Notes)" -eq 'Running 3 3 emulated' })
    if ($right.Count -ne $vmCount) { throw "The VMs are not as they were: $($vms | ConvertTo-Json -Compress)" }
    $truth = Invoke-RestMethod -NoProxy (Get-ControlUrl 'truth')
    if ($truth -match 'DOUBLE|LOST') { throw $truth }
}

$emulator = Start-Emulator
try {
    Wait-Emulator
    Set-Location $package
    $failovers = 0
    foreach ($step in Read-Steps 'install' | Where-Object Procedure -notmatch $skipped) {
        if ($step.Command -like '*--reason removal' -and $HostCount -eq 3) {
            Test-HostChanges
            $nodes = 'hv1', 'hv4', 'hv5'
        }
        if ($step.Command -eq 'cut the power') {
            Stop-Host $step.On
            $failovers++
        } elseif ($step.Command -eq 'switch') {
            Start-Host $step.On
        } else {
            $on = @{ 'each machine' = $nodes + 'dc1'; 'each node' = $nodes }[$step.On] ?? $step.On
            $on | ForEach-Object { Invoke-Step $step.Command $_ }
        }
    }
    if ($failovers -ne 2 -or ($HostCount -eq 3 -and 'hv5' -notin $nodes)) { throw 'The manual has lost steps that this test expects.' }
    Assert-AsBefore
    "ok      the manual for Windows leads $HostCount fresh hosts through a drain, two failovers and the removal"
} finally {
    $hosts + 'fs' | ForEach-Object { Stop-Agent $_ }
    $emulator.Kill($true)
}
