# Runs the commands that end in "# on HOST" in the manual's task pages. deploy/check-procedures starts the scripts that
# use this, each with an empty folder in $env:STAND_IN.
. "$PSScriptRoot/Manual.ps1"
$founders = 'hv1', 'hv2', 'hv3'
$vmCount = 3
# Follow-Manual.ps1, Follow-WindowsCluster.ps1 and deploy/check-packages run these.
$tutorials = '^(install: (Only two hosts|A first .*|Uninstall)|failover-clustering: .*|linux: .*)$'

# $After maps a command pattern to the checks and manual actions that follow that command.
function Invoke-Procedure([string] $Procedure, [hashtable] $After = @{}) {
    "== $Procedure"
    $own = @($steps | Where-Object Procedure -eq $Procedure)
    foreach ($pattern in @($After.Keys) + '?*') {
        if (-not (@($own.Command) -like $pattern)) { throw "'$Procedure' has no command like $pattern" }
    }
    foreach ($step in $own) {
        foreach ($on in $step.On -eq 'each machine' ? $founders + 'dc1' : $step.On) {
            $command = $step.Command.Replace('C:\ProgramData\Drover\', "$env:STAND_IN/$on/Drover/")
            # Without a terminal, nobody can confirm these.
            $command = $command -replace '^drover (node (fence|confirm-dead|evict)|quorum force|host test-failover|vm repair) .*', '$0 --yes' -replace "'TOKEN'(?! \.\.\.)", "'$token'"
            $command = $command -replace '--ask password', "passwordFile=$env:STAND_IN/bmc.password fingerprint=$bmcFingerprint --yes" -replace 'hv(\d)-bmc\.corp\.example', '127.84.1.$1'
            # The default watch takes ten minutes, and a long lease would delay the next procedures by its length.
            $command = $command -replace '^drover vm repair .*', '$0 --watch 2s' -replace '--tolerate 5m', '--tolerate 20s'
            # The examples of rules name their VMs by role.
            $command = $command -replace ' dc1 dc2\b', ' vm01 vm02' -replace ' web1 cache1$', ' vm02 vm03'
            Invoke-Line $command $on | Tee-Object -Variable printed
            @($printed) -match '^\S+@\S+:7443$' | ForEach-Object { $script:token = $_ }
            $After.Keys | Where-Object { $step.Command -like $_ } | ForEach-Object { & $After[$_] }
        }
        $step.HasRun = $true
    }
}

# Each script must have run every procedure that the other script does not name.
function Assert-AllRun([string] $OtherScript) {
    $missed = ($steps | Where-Object { -not $_.HasRun }).Procedure | Get-Unique | Where-Object {
        -not (Select-String -Quiet -SimpleMatch "Invoke-Procedure '$_'" "$PSScriptRoot/$OtherScript")
    }
    if ($missed) { throw "No test runs these procedures: $missed" }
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
    'Before you begin', '1. Prepare the domain', '2. Create the cluster', '3. Join the other hosts' | ForEach-Object { Invoke-Procedure "install: $_" }
    Invoke-Procedure 'install: 4. Make the VMs highly available' @{ 'drover vm add*' = { Wait-Healthy } }
    Wait-Members 'hv1 hv2 hv3'
}

$steps = @(Read-Steps '*' | Where-Object Procedure -notmatch $tutorials)
