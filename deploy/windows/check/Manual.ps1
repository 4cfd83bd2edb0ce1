# Runs commands from the manual on mocked Windows machines with real agents and emulated Hyper-V.
# The caller sets $hosts, $vmCount and, optionally, the $testFailoverHost that accepts the installer's test failover.
. "$PSScriptRoot/StandIn.ps1"
. "$PSScriptRoot/Machine.ps1"
New-Package
# The agents run it to install updates and to reboot.
Copy-Item "$PSScriptRoot/program.sh" "$env:STAND_IN/System32/powershell.exe"
Reset-Directory
$machines = @{}
$joins = @{}

# Returns the commands of the manual's pages that end in "# on HOST", and its requests to switch a host's power.
function Read-Steps([string] $Pages) {
    foreach ($page in Get-ChildItem "$PSScriptRoot/../../../docs/$Pages.md") {
        foreach ($line in Get-Content $page) {
            $heading = $line -match '^#+ (.*)' ? $Matches[1] : $heading
            foreach ($found in [regex]::Matches($line, '(?i)^ *(?<what>\S.*?) +# on (?<on>each \w+|\w+)$|(?<what>cut the power) of (?<on>hv\d)|(?<what>switch) (?<on>hv\d) on again')) {
                [pscustomobject] @{ Procedure = "$($page.BaseName): $heading"; Command = $found.Groups['what'].Value; On = $found.Groups['on'].Value }
            }
        }
    }
}

function drover {
    # The shell merges both streams in the order in which a terminal would show them.
    $lines = sh -c 'exec "$0" "$@" 2>&1' "$package/bin/drover.cmd" @args
    $lines
    $isDegraded = $args[0] -eq 'status' -and $LASTEXITCODE -eq 1
    if ($LASTEXITCODE -ne 0 -and -not $isDegraded) { throw "drover exited with ${LASTEXITCODE}: $($lines -join "`n")" }
}

function Use-Host([string] $Name) {
    if (-not $machines[$Name]) {
        Reset-Machine $Name
        $machine.Certificates.Clear()
        if ($Name -notin $hosts) { $machine.Services.Remove('vmms') }
        $machine.Rehearses = $Name -eq $testFailoverHost ? 'y' : 'n'
        $machines[$Name] = $machine
    }
    $global:machine = $machines[$Name]
    $env:COMPUTERNAME = $Name.ToUpper()
    $env:MACHINE = $env:SystemRoot = $env:ProgramData = "$env:STAND_IN/$Name"
    $env:USERPROFILE = "$env:STAND_IN/home-$Name"
    if ($account = $directory.Computers[$Name]) {
        $machine.Directory = @{ 'msds-allowedtodelegateto' = $account['msDS-AllowedToDelegateTo']; useraccountcontrol = @(0x1000000) }
    }
}

function Wait-Until([string] $What, [scriptblock] $Condition, [int] $Minutes = 3) {
    for ($end = (Get-Date).AddMinutes($Minutes); -not (& $Condition); [System.Threading.Thread]::Sleep(500)) {
        if ((Get-Date) -gt $end) { throw "It has not come to this: $What" }
    }
}

# Ends a host's agent, and the guard and the ZooKeeper server that it has started.
function Stop-Agent([string] $Name) {
    Get-Process java -ErrorAction Ignore | Where-Object CommandLine -like "*$env:STAND_IN/$Name/*" | Sort-Object StartTime | Stop-Process -Force
}

function Stop-Machine([string] $Name) {
    Send-Control 'power-off' @{ host = $Name }
    Stop-Agent $Name
    Set-Content "$env:STAND_IN/$Name/off" ''
}

function Start-Machine([string] $Name) {
    Use-Host $Name
    Remove-Item "$env:MACHINE/off"
    # All hosts share this kernel, so the agent notices a reboot only by the loss of its files in memory.
    $inMemory = (Get-Content "$env:MACHINE/Drover/data/guard/deadlines") -replace '^[^/]*'
    Remove-Item "$inMemory/boot-id"
    Send-Control 'power-on' @{ host = $Name }
    $null = & "$package/bin/prunsrv.exe" '//ES//drover-agent'
    Use-Host hv1
}

function Get-DroverExitCode {
    $null = & "$package/bin/drover.cmd" @args 2>&1
    $LASTEXITCODE
}

function Get-Status { & "$package/bin/drover.cmd" status -o json 2>$null | ConvertFrom-Json }

function Get-Running([string] $Name) { Get-EmulatedVm $Name | Where-Object State -eq 'Running' }

function Invoke-Line([string] $Command, [string] $On) {
    Use-Host $On
    "${On}> $Command"
    if ($Command -like '*.ps1*' -and $machine.IsDownloaded) { throw "$On does not run scripts that were downloaded." }
    $said = & ([scriptblock]::Create(($Command -replace "-Join 'TOKEN'.*", { $joins[$On] }))) *>&1 | ForEach-Object { "$_" }
    $said
    if ($said -match '^(VMs cannot be live migrated|No rights were granted|The smoke test failed)') { throw 'The installer has left work undone.' }
    $said | Select-String '^On (\w+), .* (-Join .*)' | ForEach-Object { $joins[$_.Matches.Groups[1].Value] = $_.Matches.Groups[2].Value }
}

function Start-Emulator {
    $env:EMULATED_HOSTS = "$env:STAND_IN/hosts.json"
    $options = 'hyperv-hosts', '--fresh', '--hosts', $hosts.Count, '--vms', $vmCount, '--http', '--basic', '--storage', "$env:STAND_IN/storage", '-o', 'json'
    Start-Process "$env:DROVER_BIN/drover-sim" $options -RedirectStandardOutput $env:EMULATED_HOSTS -PassThru
}

function Wait-Emulator {
    Wait-Until 'the emulated hosts answer' { "$(Get-Content $env:EMULATED_HOSTS -Raw)" -match '(?m)^}' }
}
