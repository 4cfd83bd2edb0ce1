# Runs the commands of docs/start-windows.md as they stand there: with StandIn.ps1 for Windows, real agents, and
# emulated Hyper-V hosts. deploy/check-powershell starts this, with an empty folder in $env:STAND_IN.
$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/StandIn.ps1"
. "$PSScriptRoot/Machine.ps1"
New-Package
Reset-Directory
$machines = @{}
$joins = @{}

function drover {
    $notes = "$env:STAND_IN/notes"
    & "$package/bin/drover.cmd" @args 2>$notes
    Get-Content $notes
    if ($LASTEXITCODE -ne 0) { throw "drover exited with $LASTEXITCODE" }
}

function Use-Host([string] $Name) {
    if (-not $machines[$Name]) {
        Reset-Machine
        $machine.Computer.DNSHostName = $Name
        $machine.Certificates.Clear()
        $machines[$Name] = $machine
    }
    $global:machine = $machines[$Name]
    $env:COMPUTERNAME = $Name.ToUpper()
    $env:ProgramData = [System.IO.Directory]::CreateDirectory("$env:STAND_IN/$Name").FullName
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
    if (Test-Path -LiteralPath "$env:STAND_IN/$Name/agent.pid") {
        $agent = [int] (Get-Content "$env:STAND_IN/$Name/agent.pid")
        Remove-Item -LiteralPath "$env:STAND_IN/$Name/agent.pid"
        Get-Process | Where-Object { $_.Id -eq $agent -or $_.Parent.Id -eq $agent } | Sort-Object { $_.Id -ne $agent } | Stop-Process -Force
    }
}

function Get-Placement { & "$package/bin/drover.cmd" vm list -o json 2>$null | ConvertFrom-Json }

function Invoke-Line([string] $Command, [string] $On) {
    Use-Host $On
    "${On}> $Command"
    $said = & ([scriptblock]::Create($Command.Replace("'TOKEN'", "$($joins[$On])"))) *>&1 | ForEach-Object { "$_" }
    $said
    if ($said -match '^VMs cannot be moved') { throw 'The delegation is not complete.' }
    $said | Select-String "^On (\w+), .* -Join ('.*')" | ForEach-Object { $joins[$_.Matches.Groups[1].Value] = $_.Matches.Groups[2].Value }
}

$env:EMULATED_HOSTS = "$env:STAND_IN/hosts.json"
$options = 'hyperv-hosts', '--hosts', 3, '--vms', 6, '--http', '--basic', '--storage', "$env:STAND_IN/storage", '-o', 'json'
$emulator = Start-Process "$env:DROVER_BIN/drover-sim" $options -RedirectStandardOutput $env:EMULATED_HOSTS -PassThru
try {
    Wait-Until 'the emulated hosts answer' { "$(Get-Content $env:EMULATED_HOSTS -Raw)".Trim().EndsWith('}') }
    $control = (Get-Content $env:EMULATED_HOSTS -Raw | ConvertFrom-Json).control
    Set-Location $package
    foreach ($line in Get-Content "$PSScriptRoot/../../../docs/start-windows.md") {
        if ($line -match '^(\S.*?) +# on (\w+)$') {
            $command, $on = $Matches[1], $Matches[2]
            Invoke-Line $command $on
            if ($command -like 'drover vm add*') {
                Wait-Until 'all VMs still run' { @(Get-Placement | Where-Object state -eq 'Running').Count -eq 6 }
            } elseif ($command -like '*Install-Drover.ps1*') {
                Clear-Content "$env:STAND_IN/changes"
                Invoke-Line $command $on | Out-Null
                if ((Get-Content "$env:STAND_IN/changes") -match '^(new|start|stop|remove|trust) ') { throw 'A second run is not harmless.' }
            }
        } elseif ($line -match '^Now cut the power of (\w+)') {
            $lost = $Matches[1]
            $before = @(Get-Placement | Where-Object node -eq $lost)
            if ($before.Count -eq 0) { throw "$lost has no VM that could fail over." }
            Invoke-RestMethod -Method Post -NoProxy "$($control.TrimEnd('/'))/power-off?host=$lost" | Out-Null
            Stop-Agent $lost
            Wait-Until 'all VMs run on the other hosts' { @(Get-Placement | Where-Object { $_.state -eq 'Running' -and $_.node -ne $lost }).Count -eq 6 }
        }
    }
    if (-not $lost -or $machines.Count -ne 4) { throw 'The manual has lost steps that this test expects.' }
    'ok      the manual for Windows leads to a drain and a failover'
} finally {
    'hv1', 'hv2', 'hv3' | ForEach-Object { Stop-Agent $_ }
    $emulator.Kill($true)
}
