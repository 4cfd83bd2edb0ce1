# Runs every command that ends in "# on HOST" in the manual's task pages, and checks the result of each procedure.
# deploy/check-procedures starts this, with an empty folder in $env:STAND_IN.
$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/Manual.ps1"
$docs = "$PSScriptRoot/../../../docs"
$founders = 'hv1', 'hv2', 'hv3'
$hosts = $founders + 'hv4', 'hv5'
$vmCount = 3

function Read-Steps {
    foreach ($page in Get-ChildItem "$docs/*.md" | Where-Object Name -notlike 'start-*') {
        switch -Regex -File $page {
            '^#+ (.*)' { $heading = $Matches[1] }
            '^ *(\S.*?) +# on (each host|dc1|hv\d)$' {
                [pscustomobject] @{ Procedure = "$($page.BaseName): $heading"; Command = $Matches[1]; On = $Matches[2]; HasRun = $false }
            }
        }
    }
}

# $After maps a command pattern to the checks and manual actions that follow that command.
function Invoke-Procedure([string] $Procedure, [hashtable] $After = @{}) {
    "== $Procedure"
    $own = @($steps | Where-Object Procedure -eq $Procedure)
    foreach ($pattern in @($After.Keys) + '?*') {
        if (-not (@($own.Command) -like $pattern)) { throw "'$Procedure' has no command like $pattern" }
    }
    foreach ($step in $own) {
        foreach ($on in $step.On -eq 'each host' ? $founders : $step.On) {
            $command = $step.Command.Replace('C:\ProgramData\Drover\', "$env:STAND_IN/$on/Drover/")
            # Without a terminal, nobody can confirm these.
            $command = $command -replace '^drover (node fence|quorum force) .*', '$0 --yes' -replace "'TOKEN'(?! \.\.\.)", "'$token'"
            # The examples of rules name their VMs by role.
            $command = $command -replace ' dc1 dc2\b', ' vm01 vm02' -replace ' web1 cache1$', ' vm02 vm03'
            Invoke-Line $command $on | Tee-Object -Variable printed
            @($printed) -match '^\S+@\S+:7443$' | ForEach-Object { $script:token = $_ }
            $After.Keys | Where-Object { $step.Command -like $_ } | ForEach-Object { & $After[$_] }
        }
        $step.HasRun = $true
    }
}

function Restart-Service([Parameter(Mandatory)] [string] $Name) {
    Stop-Service $Name
    Start-Service $Name
}

# The machine keeps its files and settings. The emulator cannot rename a host, so an empty one has the new name.
function Rename-Computer([Parameter(Mandatory)] [string] $NewName, [string] $DomainCredential, [switch] $Restart) {
    $old = $env:COMPUTERNAME.ToLower()
    Stop-Agent $old
    Send-Control 'power-off' @{ host = $old }
    '', 'home-' | ForEach-Object { Move-Item "$env:STAND_IN/$_$old" "$env:STAND_IN/$_$NewName" }
    $machine.Computer.DNSHostName = $NewName.ToUpper()
    # The mock has only one thumbprint for self-signed certificates.
    $machine.Certificates.Clear()
    foreach ($table in $machines, $directory.Computers) {
        $table[$NewName] = $table[$old]
        $table.Remove($old)
    }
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

function Start-Bmc {
    Set-Content "$env:STAND_IN/bmc.password" 'test-only'
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bmc -keyout "$env:STAND_IN/bmc.key" `
        -out "$env:STAND_IN/bmc-ca.pem" -addext 'subjectAltName=IP:127.84.1.1,IP:127.84.1.2,IP:127.84.1.3' 2>$null
    Start-Process node """$PSScriptRoot/bmc.mjs""" -PassThru
}

# Does the steps of fencing.md that need an editor.
function Add-FencingSection {
    $section = [regex]::Match((Get-Content "$docs/fencing.md" -Raw), '(?s)```yaml\n(.*?)```').Groups[1].Value
    foreach ($folder in $founders | ForEach-Object { "$env:STAND_IN/$_/Drover" }) {
        install -m 600 "$env:STAND_IN/bmc.password" "$env:STAND_IN/bmc-ca.pem" $folder
        Add-Content "$folder/agent.yaml" ($section -replace '(?m)^   ' -replace 'hv(\d)-bmc\.corp\.example', '127.84.1.$1')
    }
}

# Polling over HTTP leaves more processor time to the agents than starting the command does.
function Read-Status {
    $credentials = "$env:MACHINE/Drover/data/tls/admin.pem"
    $url = "https://127.84.0.$($env:COMPUTERNAME -replace '\D'):7480/status.json"
    curl --silent --fail --max-time 20 --noproxy $([uri]::new($url).Host) --cert $credentials --cacert $credentials $url | ConvertFrom-Json
}

function Get-Node([string] $Name) { (Read-Status).nodes | Where-Object name -eq $Name }

function Wait-State([string] $Name, [string] $State) { Wait-Until "$Name is $State" { (Get-Node $Name).state -eq $State } }

function Wait-Healthy {
    Wait-Until 'the cluster is healthy, and every VM could fail over' {
        $status = Read-Status
        $status.health -eq 'Healthy' -and @($status.vms | Where-Object { $_.failover.possible }).Count -eq $vmCount
    }
}

function Wait-Running([int] $Count, [string[]] $Among = $hosts) {
    Wait-Until "$Count VMs run on $Among" { @($Among | ForEach-Object { Get-Running $_ }).Count -eq $Count }
}

function Wait-Members([string] $Names) {
    Use-Host hv1
    Wait-Until "the nodes are $Names" { "$((Read-Status).nodes.name | Sort-Object)" -eq $Names }
}

function Assert-Restarts([int] $Count) {
    $truth = Invoke-RestMethod -NoProxy (Get-ControlUrl 'truth')
    $restarts = ([regex]::Matches($truth, '(?<= restarts )\d+').Value | Measure-Object -Sum).Sum
    if ($truth -match 'DOUBLE|LOST' -or $restarts -ne $Count) { throw "Expected $Count restarts and no damage: $truth" }
}

function Test-Installation {
    Invoke-Procedure 'install: Install on Windows' @{ 'drover vm add*' = { Wait-Healthy } }
    Wait-Members 'hv1 hv2 hv3'
}

function Test-Fencing {
    Add-FencingSection
    Invoke-Procedure 'fencing: Set up a BMC' @{ 'Restart-Service*' = { Wait-Healthy } }
    Invoke-Procedure 'fencing: Test a fencing device' @{
        'drover node fence*' = {
            Wait-Until 'the BMC is told to power hv3 off' { Test-Path "$env:STAND_IN/hv3/ForceOff-requested" }
            Stop-Machine hv3
            Wait-State hv3 Down
        }
        'drover node show*' = {
            Start-Machine hv3
            Wait-State hv3 Paused
        }
    }
    Wait-Healthy
}

function Test-Drain {
    Invoke-Procedure 'drain: Drain a host' @{ 'drover node drain*--wait*' = { Wait-Running $vmCount hv1, hv3 } }
    Wait-Running 1 hv2
    Invoke-Procedure 'drain: Work on shared switches or storage'
}

function Test-Update {
    Invoke-Procedure 'update: Run a rolling update' @{
        '*-WindowsUpdate' = { Wait-Healthy }
        'drover maintenance start --nodes hv2' = {
            Wait-Until 'hv2 is told to reboot' { Test-Path "$env:STAND_IN/hv2/reboot-requested" }
            Stop-Machine hv2
            Start-Machine hv2
            Wait-Running 1 hv2
            Wait-Until 'the update of hv2 is recorded' { (Get-Node hv2).updatedAt }
        }
    }
    Invoke-Procedure 'update: Schedule one rolling update'
    Invoke-Procedure 'update: Set a maintenance window'
}

function Test-Upgrade {
    Invoke-Procedure 'upgrade: Upgrade on Windows' @{ 'Start-Service*' = { Wait-State hv2 Up } }
    Wait-Healthy
    Invoke-Procedure 'upgrade: Raise the cluster functional level'
}

function Test-Replacement {
    Assert-Restarts 0
    Stop-Machine hv3
    Wait-Running $vmCount hv1, hv2
    Wait-State hv3 Down
    Invoke-Procedure 'hosts: Replace a failed host' @{ '*-Join*' = { Wait-Healthy } }
    Wait-Members 'hv1 hv2 hv4'
    Invoke-Procedure 'uptime: Uptime reports'
}

function Test-Renaming {
    Invoke-Procedure 'hosts: Evict a running host'
    Wait-Members 'hv1 hv4'
    Invoke-Procedure 'hosts: Rename a host'
    Invoke-Procedure 'hosts: Add a host' @{ '*-Join*' = { Wait-Healthy } }
    Wait-Members 'hv1 hv4 hv5'
}

function Test-Eviction {
    Stop-Machine hv5
    Wait-State hv5 Down
    Invoke-Procedure 'hosts: Evict a failed host' @{
        'drover quorum remove-voter*' = { Wait-Until 'hv5 has no vote' { -not (Get-Node hv5).voter } }
    }
    Wait-Members 'hv1 hv4'
    Assert-Restarts 1
}

function Test-Shutdown {
    Invoke-Procedure 'shutdown: Shut down the whole cluster' @{ 'drover cluster stop*' = { Wait-Running 0 } }
    Wait-Running $vmCount
}

function Test-Adoption {
    drover vm remove vm03
    Wait-Until 'vm03 has left the cluster' { 'vm03' -notin (Read-Status).vms.name }
    Invoke-Procedure 'vms: Make a VM highly available' @{ 'drover vm add*' = { Wait-Healthy } }
}

function Test-Backup {
    Invoke-Procedure 'placement: Affinity and anti-affinity rules'
    Invoke-Procedure 'recovery: Back up the cluster database'
    drover rules remove shop
    Invoke-Procedure 'recovery: Restore the cluster database'
    # Removing a rule fails unless it exists.
    'shop', 'dc-apart' | ForEach-Object { drover rules remove $_ }
}

function Test-ForcedQuorum {
    Stop-Machine hv4
    Wait-Until 'the cluster has no quorum' {
        $null = & "$package/bin/drover.cmd" status 2>&1
        $LASTEXITCODE -eq 4
    }
    Invoke-Procedure 'recovery: Force quorum'
    Wait-Running $vmCount hv1
}

$steps = @(Read-Steps)
$directory.Computers.hv4 = @{ DistinguishedName = 'CN=hv4'; 'msDS-AllowedToDelegateTo' = @(); TrustedToAuthForDelegation = $false }
4, 5 | ForEach-Object { $directory.Addresses["hv$_.corp.example"] = "192.0.2.1$_" }
Copy-Item "$PSScriptRoot/program.sh" "$env:STAND_IN/System32/powershell.exe"
$servers = @(Start-Emulator)
try {
    $servers += Start-Bmc
    Wait-Emulator
    Set-Location $package
    Test-Installation
    Test-Adoption
    Test-Backup
    Test-Fencing
    Test-Drain
    Test-Update
    Test-Upgrade
    Test-Replacement
    Test-Renaming
    Test-Eviction
    Test-Shutdown
    Test-ForcedQuorum
    if ($missed = $steps | Where-Object { -not $_.HasRun }) { throw "No test runs these procedures: $($missed.Procedure | Get-Unique)" }
    "ok      all $($steps.Count) commands of the manual's procedures work"
} finally {
    $hosts | ForEach-Object { Stop-Agent $_ }
    $servers | ForEach-Object { $_.Kill($true) }
}
