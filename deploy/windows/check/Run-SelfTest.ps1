# Runs Test-DroverHost.ps1 -SelfTest with StandIn.ps1 for Windows, a fresh emulated Hyper-V host, and a real agent and
# guard. deploy/check-powershell starts this, with an empty folder in $env:STAND_IN. -Only selects cases by a regex.
param([string] $Only)
$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/StandIn.ps1"
. "$PSScriptRoot/Machine.ps1"
New-Package
$failures = 0
$results = "$env:STAND_IN/test results"
$hostsFile = "$env:STAND_IN/hosts.json"
$env:HOST_RUNNER = 'self-test-host'

function Assert-That($Condition, [string] $Otherwise) { if (-not $Condition) { throw $Otherwise } }

function Format-Tree($Value, [string] $Name) {
    if ($Value -is [hashtable]) { $Value.Keys | ForEach-Object { Format-Tree $Value[$_] "$Name/$_" } }
    if ($Value) { "$Name = $Value" }
}

# Leaves out what belongs to a deleted service or folder, and the local policy's version.
function Get-HostState {
    (Format-Tree $machine) -notmatch '^/(Logon|Acls|Services/drover-agent)'
    (Get-Content "$env:MACHINE/rights.inf") -like 'Se*'
    Get-Content "$env:MACHINE/System32/GroupPolicy/Machine/Scripts/scripts.ini" -ErrorAction Ignore | Where-Object { $_ -like '*=*' }
    $env:MACHINE, $env:ProgramData, $env:SystemDrive | ForEach-Object { [System.IO.Directory]::GetFileSystemEntries($_) }
    [System.IO.Directory]::GetFileSystemEntries($env:SystemDrive, '*', 'AllDirectories')
    Get-VM | ForEach-Object { ConvertTo-Json $_ -Compress }
    Get-OwnProcess | ForEach-Object CommandLine
    $env:PATH
}

function Get-OwnProcess { Get-Process java -ErrorAction Ignore | Where-Object CommandLine -like "*$data/*" }

function Assert-State($Before) {
    $differences = Compare-Object $Before (Get-HostState) | ForEach-Object { "$($_.SideIndicator) $($_.InputObject)" }
    Assert-That (-not $differences) "The host has changed:`n$($differences -join "`n")"
}

# Runs the script in a pipeline of its own, as a console does. Returns what it said, and its exit code.
function Invoke-Console([hashtable] $Options = @{}) {
    $shell = [powershell]::Create('CurrentRunspace').AddCommand("$package/windows/Test-DroverHost.ps1")
    $null = $shell.AddParameters($Options + @{ SelfTest = $true; OutputFolder = $results })
    'Warning', 'Information' | ForEach-Object { $shell.Commands.Commands[0].MergeMyResults($_, 'Output') }
    (@($shell.Invoke()) + "exit $global:LASTEXITCODE") -join "`n"
}

function Assert-Run([string] $Pattern, [hashtable] $Options = @{}) {
    $before = Get-HostState
    $said = Invoke-Console $Options
    Assert-That ($said -like $Pattern) "$said`n(expected: $Pattern)"
    Assert-State $before
}

function Get-Row([string] $Status) { ((Get-Content "$results/report.json" -Raw | ConvertFrom-Json).assumptions | Where-Object status -eq $Status).assumption }

function Test-Case([string] $What, [scriptblock] $Body, [switch] $WithEmulator) {
    if ($What -notmatch $Only) { return }
    Reset-Directory
    Reset-Machine
    Remove-Item -LiteralPath $data -Recurse -Force
    $machine.Computer.PartOfDomain = $false
    $global:machines = @{ hv1 = $machine }
    $env:EMULATED_HOSTS = $WithEmulator ? $hostsFile : $null
    $env:SystemDrive = [System.IO.Directory]::CreateDirectory($WithEmulator ? "$($emulated.storage)/hosts/HV1/C" : "$env:MACHINE/C").FullName
    $env:FAILING = $WithEmulator ? $null : '--self-test (HOST|AGENT|CLEANUP)'
    $env:KILL_PARTS = $null
    try {
        $null = & $Body
        "ok      $What"
    } catch {
        "FAILED  $What`n  $_`n  $($_.ScriptStackTrace -replace '\n', "`n  ")"
        $script:failures++
    } finally {
        Get-OwnProcess | Sort-Object StartTime | Stop-Process -Force
    }
}

function Start-Emulator {
    $options = 'hyperv-hosts', '--fresh', '--hosts', 1, '--vms', 0, '--storage', "$env:STAND_IN/storage", '-o', 'json'
    $script:helpers += Start-Process "$env:DROVER_BIN/drover-sim" $options -RedirectStandardOutput $hostsFile -PassThru
    $classes = "$env:STAND_IN/classes"
    $env:SELF_TEST_CLASSES = "$env:DROVER_BIN/../../daemon/target/drover-daemon.jar:$classes"
    javac -proc:none -cp $env:SELF_TEST_CLASSES -d $classes "$PSScriptRoot/EmulatedMachine.java"
    Assert-That ($LASTEXITCODE -eq 0) 'EmulatedMachine.java does not compile.'
    Set-Content "$([System.IO.Directory]::CreateDirectory("$classes/META-INF/services"))/io.drover.hyperv.testfailover.LocalMachine" 'EmulatedMachine'
    for ($end = (Get-Date).AddMinutes(2); "$(Get-Content $hostsFile -Raw)" -notmatch '(?m)^}'; [System.Threading.Thread]::Sleep(200)) {
        Assert-That ((Get-Date) -lt $end) 'The emulated host does not start.'
    }
    $env:EMULATED_HOSTS = $hostsFile
    $script:emulated = Get-Content $hostsFile -Raw | ConvertFrom-Json
    Set-Content "$env:STAND_IN/password" 'drover'
    $emulated.mounts.hv1 | Add-Member '\\localhost\drover-self-test' "$($emulated.storage)/hosts/HV1/C/ClusterStorage/drover-self-test/share"
    $keys = @{
        address = $emulated.hosts.hv1; mounts = $emulated.mounts.hv1; folders = @('C:\ClusterStorage\drover-self-test')
        trustedCertificates = $emulated.trust; keyStore = $emulated.clientCertificate; passwordFile = "$env:STAND_IN/password"
    }
    Set-Content "$env:STAND_IN/emulated.yaml" @($keys.Keys | ForEach-Object { "  ${_}: $(ConvertTo-Json $keys[$_] -Compress)" })
    Send-Control 'misbehave' @{ host = 'hv1'; name = 'workgroup'; on = $true }
    Send-Control 'vm/create' @{ host = 'hv1'; vm = 'own'; on = $false }
    Copy-Item '/bin/cat' "$classes/vmwp.exe"
    $script:helpers += Start-Process java '-XX:TieredStopAtLevel=1', '-cp', """$env:SELF_TEST_CLASSES""", 'EmulatedMachine', "$classes/vmwp.exe" -PassThru
}

$helpers = @()
try {
    Start-Emulator

    Test-Case 'the self-test lists its changes, and makes none unless you agree' {
        Assert-Run '*local administrator*exit 2' @{ WhatIf = $true; Force = $true }
        $machine.Answer = 'n'
        Assert-Run '*local administrator*exit 2'
        Assert-Run '*nothing to clean up*exit 0' @{ CleanUp = $true }
    }

    Test-Case 'it refuses with a running VM and on a cluster node, even with an old journal' {
        $machine.Vms = @([pscustomobject] @{ Name = 'web'; State = 'Running' })
        Assert-Run "*'web' is Running*exit 2" @{ Force = $true }
        $machine.Services.ClusSvc = @{ StartType = 'Automatic' }
        Assert-Run '*failover cluster*exit 2' @{ Force = $true }
        Set-Content "$([System.IO.Directory]::CreateDirectory($data))/agent.yaml" "cluster: 'prod'"
        $machine.Services.Remove('ClusSvc')
        Assert-Run '*Drover is installed*exit 2' @{ Force = $true }
        Set-Content "$env:MACHINE/drover-self-test.json" '{}'
        Assert-Run '*Drover is installed*exit 2' @{ CleanUp = $true }
    }

    Test-Case 'it refuses a host name that Drover does not support' {
        foreach ($name in 'hv_1', 'sixteen-letters1') {
            $machine.Computer.DNSHostName = $name
            Assert-Run "*host name $name*exit 2" @{ Force = $true }
        }
    }

    Test-Case "it continues after a failed installation, and restores a domain member's own WinRM settings" {
        $machine.Computer.PartOfDomain = $true
        $machine.Services.WinRM = @{ Status = 'Running'; StartType = 'Automatic' }
        $machine.WSMan['WSMan:\localhost\Listener\HTTPS*'] = @{ Transport = 'HTTPS'; Address = '*'; Port = '443'; CertificateThumbprint = $thumbprint }
        $machine.WSMan['WSMan:\localhost\Service\Auth\Certificate'] = $true
        $machine.Registry.LocalAccountTokenFilterPolicy = 1
        $machine.ChangeResult = 22
        $machine.NeedsGuardian = $true
        $machine.SearchError = 0x80070005
        Assert-Run '*Change returned 22*Testing the agent*exit 1'
        Assert-That ("$(Get-Row 'CONTRADICTED')" -eq 'UPDATE_QUERY INSTALL REINSTALL CERTIFICATES_SUFFICE') "Contradicted: $(Get-Row 'CONTRADICTED')"
    }

    Test-Case 'it cleans up after Ctrl+C' {
        $machine.PressesCtrlC = $true
        Assert-Run '*'
        Assert-That ("$(Get-Row 'CONFIRMED')" -eq 'UPDATE_API HOST_RESTORED') "Confirmed: $(Get-Row 'CONFIRMED')"
        Assert-That ((Get-Content "$env:STAND_IN/changes") -contains 'remove user') 'The test was interrupted too early.'
    }

    Test-Case '-CleanUp finishes an incomplete clean-up, and removes only VMs of the test' {
        $machine.Vms = @([pscustomobject] @{ Name = 'web'; State = 'Off'; Path = 'D:\web'; Notes = '' })
        # The update server's name cannot be resolved, which contradicts nothing.
        $machine.SearchError = 0x8024402C
        $before = Get-HostState
        $machine.KeepsUsers = $true
        $null = Invoke-Console
        Assert-That ("$(Get-Row 'CONTRADICTED')" -eq 'HOST_RESTORED') "Contradicted: $(Get-Row 'CONTRADICTED')"
        $machine.KeepsUsers = $false
        $machine.Vms += [pscustomobject] @{ Name = 'left'; State = 'Running'; Path = "$env:SystemDrive/ClusterStorage/drover-self-test\left" }
        Assert-Run '*with -CleanUp first*exit 2'
        $said = Invoke-Console @{ CleanUp = $true }
        Assert-That ($said -like '*exit 0') $said
        Assert-State $before
    }

    Test-Case 'it passes on a fresh emulated host, and leaves it as it was' -WithEmulator {
        $machine.IsUnattended = $true
        Assert-Run '*The self-test passed*exit 0' @{ Force = $true }
        'COPY_KEEPS_TPM', 'UPDATE_QUERY', 'SHARE_FILES', 'CERTIFICATES_SUFFICE' | ForEach-Object { Assert-That ($_ -in (Get-Row 'CONFIRMED')) "$_ was not tested." }
        Assert-That (-not (Select-String -LiteralPath "$results/records.jsonl" -Pattern '\bhv1\b' -Quiet)) 'The recording names the host.'
    }

    Test-Case 'it cleans up after being killed in a takeover, and with the agent frozen' -WithEmulator {
        $env:KILL_PARTS = 'yes'
        Assert-Run '*HOST did not finish*AGENT did not finish* 0 contradicted*exit 1' @{ Force = $true }
    }
} finally {
    [array]::Reverse($helpers)
    $helpers | ForEach-Object { $_.Kill($true) }
}
exit [int] ($failures -gt 0)
