# Runs the commands of docs/start-windows.md as they stand there: with StandIn.ps1 for Windows, real agents, and fresh
# emulated Hyper-V hosts. deploy/check-powershell starts this, with an empty folder in $env:STAND_IN.
param([ValidateSet(2, 3)] [int] $HostCount)
$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/StandIn.ps1"
. "$PSScriptRoot/Machine.ps1"
New-Package
Reset-Directory
$machines = @{}
$joins = @{}
$hosts = 1..$HostCount | ForEach-Object { "hv$_" }
$nodes = $HostCount -eq 2 ? $hosts + 'fs' : $hosts
$vmCount = 2 * $HostCount
$skipped = $HostCount -eq 2 ? '^## [1-4]\.' : '^## Only two hosts'

function drover {
    $notes = "$env:STAND_IN/notes"
    & "$package/bin/drover.cmd" @args 2>$notes
    Get-Content $notes
    $isDegraded = $args[0] -eq 'status' -and $LASTEXITCODE -eq 1
    if ($LASTEXITCODE -ne 0 -and -not $isDegraded) { throw "drover exited with $LASTEXITCODE" }
}

function Use-Host([string] $Name) {
    if (-not $machines[$Name]) {
        Reset-Machine $Name
        $machine.Certificates.Clear()
        if ($Name -notin $hosts) { $machine.Services.Remove('vmms') }
        $machine.Rehearses = $Name -eq 'hv3' ? 'y' : 'n'
        $machines[$Name] = $machine
    }
    $global:machine = $machines[$Name]
    $env:COMPUTERNAME = $Name.ToUpper()
    $env:MACHINE = $env:SystemRoot = $env:ProgramData = "$env:STAND_IN/$Name"
    if ($account = $directory.Computers[$Name]) {
        $machine.Directory = @{ 'msds-allowedtodelegateto' = $account['msDS-AllowedToDelegateTo']; useraccountcontrol = @(0x1000000) }
    }
}

function Wait-Until([string] $What, [scriptblock] $Condition) {
    for ($end = (Get-Date).AddMinutes(3); -not (& $Condition); [System.Threading.Thread]::Sleep(500)) {
        if ((Get-Date) -gt $end) { throw "It has not come to this: $What" }
    }
}

# Ends a host's agent, and the guard and the ZooKeeper server that it has started.
function Stop-Agent([string] $Name) {
    Get-Process java -ErrorAction Ignore | Where-Object CommandLine -like "*$env:STAND_IN/$Name/*" | Sort-Object StartTime | Stop-Process -Force
}

function Get-Status { & "$package/bin/drover.cmd" status -o json 2>$null | ConvertFrom-Json }

function Get-Running([string] $Name) { Get-EmulatedVm $Name | Where-Object State -eq 'Running' }

function Invoke-Line([string] $Command, [string] $On) {
    Use-Host $On
    "${On}> $Command"
    if ($Command -like '*.ps1*' -and $machine.IsDownloaded) { throw "$On does not run scripts that were downloaded." }
    $said = & ([scriptblock]::Create(($Command -replace "-Join 'TOKEN'.*", { $joins[$On] }))) *>&1 | ForEach-Object { "$_" }
    $said
    if ($said -match '^(VMs cannot be live migrated|No rights were granted)') { throw 'The installer has left work undone.' }
    $said | Select-String '^On (\w+), .* (-Join .*)' | ForEach-Object { $joins[$_.Matches.Groups[1].Value] = $_.Matches.Groups[2].Value }
}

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

$env:EMULATED_HOSTS = "$env:STAND_IN/hosts.json"
$options = 'hyperv-hosts', '--fresh', '--hosts', $HostCount, '--vms', $vmCount, '--http', '--basic', '--storage', "$env:STAND_IN/storage", '-o', 'json'
$emulator = Start-Process "$env:DROVER_BIN/drover-sim" $options -RedirectStandardOutput $env:EMULATED_HOSTS -PassThru
try {
    Wait-Until 'the emulated hosts answer' { "$(Get-Content $env:EMULATED_HOSTS -Raw)" -match '(?m)^}' }
    Set-Location $package
    $section = ''
    $failovers = 0
    foreach ($line in Get-Content "$PSScriptRoot/../../../docs/start-windows.md") {
        $section = $line -like '## *' ? $line : $section
        if ($section -match $skipped) {
            continue
        } elseif ($line -match '^(\S.*?) +# on (each machine|each node|\w+)$') {
            $command = $Matches[1]
            $on = @{ 'each machine' = $nodes + 'dc1'; 'each node' = $nodes }[$Matches[2]] ?? $Matches[2]
            $on | ForEach-Object { Invoke-Step $command $_ }
        }
        foreach ($act in [regex]::Matches($line, '(?i)cut the power of (hv\d)|switch (hv\d) on again')) {
            if ($act.Groups[1].Success) {
                Stop-Host $act.Groups[1].Value
                $failovers++
            } else {
                Start-Host $act.Groups[2].Value
            }
        }
    }
    if ($failovers -ne 2) { throw 'The manual has lost steps that this test expects.' }
    Assert-AsBefore
    "ok      the manual for Windows leads $HostCount fresh hosts through a drain, two failovers and the removal"
} finally {
    $nodes | ForEach-Object { Stop-Agent $_ }
    $emulator.Kill($true)
}
