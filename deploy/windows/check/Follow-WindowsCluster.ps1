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

# Plays Windows's part in the update: the shutdown script and the reboot of each host that asks for one.
function Complete-Update {
    foreach ($name in $hosts) {
        Wait-Until "$name is told to reboot" { Test-Path "$env:STAND_IN/$name/reboot-requested" }
        if (Get-Running $name) { throw "$name reboots while it runs roles." }
        Use-Host $name
        drover node leave --config "$env:ProgramData/Drover/agent.yaml"
        Stop-Machine $name
        Start-Machine $name
    }
    Wait-Until 'both hosts are updated, and in service' { @((Get-Status).nodes | Where-Object { $_.updatedAt -and $_.state -eq 'Up' }).Count -eq 2 }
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
    $isDrained = $isUpdated = $false
    $steps = @(Read-Steps '*')
    $procedures = 'install: Before you begin', 'failover-clustering: Set up', 'failover-clustering: The first patch night', 'install: Uninstall'
    $others = $steps.Procedure -like 'failover-clustering: *' | Where-Object { $_ -notin $procedures }
    if ($others) { throw "No test runs these procedures: $others" }
    foreach ($step in $procedures | ForEach-Object { $steps | Where-Object Procedure -eq $_ }) {
        $command = $step.Command
        foreach ($on in @{ 'each machine' = $hosts + 'dc1'; 'each node' = $hosts }[$step.On] ?? $step.On) {
            if ($command -like 'drover node drain*') {
                Assert-Undisturbed
            } elseif ($command -eq 'drover validate') {
                Wait-Until 'the restarted agents have read their Windows cluster' { (Get-DroverExitCode validate) -eq 0 }
            }
            Invoke-Line $command $on | Tee-Object -Variable said
            Assert-NothingDemanded ($said -notlike "$on> *")
            if ($command -like '*\Install-Drover.ps1 -Cluster*') {
                Assert-NothingDemanded (Invoke-Line $command $on)
            } elseif ($command -like 'drover node drain*') {
                $isDrained = @(Get-Running hv2).Count -eq $roleCount
            } elseif ($command -eq 'drover rolling-update start') {
                Complete-Update
                $isUpdated = $true
            }
        }
    }
    if (-not $isDrained) { throw 'The roles have not left the drained host.' }
    if (-not $isUpdated) { throw 'The manual has lost its rolling update.' }
    if ((Get-MigrationSetting) -ne $before) { throw "The live migration settings have changed: $(Get-MigrationSetting)" }
    if ($directory.ShareAccess.Count -or $directory.Computers.Values.TrustedToAuthForDelegation -contains $true) { throw 'Rights were granted.' }
    Wait-Until 'all roles run' { @($hosts | ForEach-Object { Get-Running $_ }).Count -eq $roleCount }
    'ok      the manual for Windows leads two nodes of a Windows cluster through a drain, a rolling update and the removal'
} finally {
    $hosts | ForEach-Object { Stop-Agent $_ }
    $emulator.Kill($true)
}
