# Runs the tutorial in docs/failover-clustering.md, as Follow-Manual.ps1 runs the one for standalone hosts.
# The two nodes have only roles, on a Cluster Shared Volume. They have CredSSP, no delegation, and no rights on a share.
$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/Manual.ps1"
$hosts = 'hv1', 'hv2'
$vmCount = 0
$roleCount = 4

function Get-MigrationSetting { $hosts | ForEach-Object { $machines[$_].VMHost, $machines[$_].Networks } | ConvertTo-Json -Compress }

# What the agents would have changed shows only on the emulated hosts.
function Get-EmulatedSetting([string] $Name) {
    Use-Host $Name
    (& "$package/bin/drover.cmd" host settings --no-vms --config "$env:ProgramData/Drover/agent.yaml" -o json | ConvertFrom-Json).settings
}

function Assert-NothingDemanded([string[]] $Said) {
    $demands = $Said -match 'witness|delegat|full control|CredSSP|Kerberos|host setup|not verified|\\\\fs'
    if ($demands) { throw "Nodes with only roles are asked for more: $demands" }
}

function Assert-Undisturbed {
    Assert-NothingDemanded (drover events)
    Assert-NothingDemanded @((Get-Status).problems)
    foreach ($name in $hosts) {
        $settings = Get-EmulatedSetting $name
        if ($settings.authentication -ne 'credssp') { throw "The agent has changed ${name}: $($settings | ConvertTo-Json -Compress)" }
    }
    $said = (& "$package/bin/drover.cmd" host verify --own-vms 2>&1) -join ' '
    if ($LASTEXITCODE -ne 3 -or $said -notlike '*CredSSP*') { throw "The verification for VMs of Drover's own says: $said" }
}

$emulator = Start-Emulator
try {
    Wait-Emulator
    Set-Location $package
    Send-Control 'cluster' @{ nodes = $hosts -join ','; witness = $true; pace = 10 }
    foreach ($name in $hosts) {
        Use-Host $name
        Join-WindowsCluster $hosts
        $machine.Networks = @('192.0.2.0/24')
    }
    foreach ($i in 1..$roleCount) {
        Send-Control 'vm/create' @{ host = $hosts[$i % 2]; vm = "role$i"; folder = "C:\ClusterStorage\Volume1\role$i" }
        Send-Control 'cluster/role' @{ vm = "role$i" }
    }
    Sync-Emulator
    $before = Get-MigrationSetting
    $isDrained = $false
    $steps = @(Read-Steps '*')
    $procedures = 'install: Before you begin', 'failover-clustering: Set up', 'install: Uninstall'
    foreach ($step in $procedures | ForEach-Object { $steps | Where-Object Procedure -eq $_ }) {
        $command = $step.Command
        foreach ($on in @{ 'each machine' = $hosts + 'dc1'; 'each node' = $hosts }[$step.On] ?? $step.On) {
            if ($command -like 'drover node drain*') {
                Assert-Undisturbed
            }
            Invoke-Line $command $on | Tee-Object -Variable said
            Assert-NothingDemanded ($said -notlike "$on> *")
            if ($command -like '*\Install-Drover.ps1 -Cluster*') {
                Assert-NothingDemanded (Invoke-Line $command $on)
            } elseif ($command -like 'drover node drain*') {
                $isDrained = @(Get-Running hv2).Count -eq $roleCount
            }
        }
    }
    if (-not $isDrained) { throw 'The roles have not left the drained host.' }
    if ((Get-MigrationSetting) -ne $before) { throw "The live migration settings have changed: $(Get-MigrationSetting)" }
    if ($directory.ShareAccess.Count -or $directory.Computers.Values.TrustedToAuthForDelegation -contains $true) { throw 'Rights were granted.' }
    Wait-Until 'all roles run' { @($hosts | ForEach-Object { Get-Running $_ }).Count -eq $roleCount }
    'ok      the manual for Windows leads two nodes of a Windows cluster through a drain and the removal'
} finally {
    $hosts | ForEach-Object { Stop-Agent $_ }
    $emulator.Kill($true)
}
