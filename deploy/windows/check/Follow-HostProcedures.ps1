# Follows the manual's procedures for hosts, and checks the result of each.
$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/Procedures.ps1"
$hosts = $founders + 'hv4', 'hv5'

# The machine keeps its files and settings. The emulator cannot rename a host, so an empty one has the new name.
function Rename-Computer([Parameter(Mandatory)] [string] $NewName, [string] $DomainCredential, [switch] $Restart) {
    $old = $env:COMPUTERNAME.ToLower()
    Stop-Agent $old
    Send-Control 'power-off' @{ host = $old }
    '', 'home-' | ForEach-Object { Move-Item "$env:STAND_IN/$_$old" "$env:STAND_IN/$_$NewName" }
    # On Windows, the path of the credentials does not contain the machine's name.
    $client = "$env:STAND_IN/home-$NewName/.drover/client.yaml"
    Set-Content $client (Get-Content $client).Replace("/$old/", "/$NewName/")
    $machine.Computer.DNSHostName = $NewName.ToUpper()
    # The mock has only one thumbprint for self-signed certificates.
    $machine.Certificates.Clear()
    foreach ($table in $machines, $directory.Computers) {
        $table[$NewName] = $table[$old]
        $table.Remove($old)
    }
}

function Start-Bmc {
    Set-Content "$env:STAND_IN/bmc.password" 'test-only'
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bmc -keyout "$env:STAND_IN/bmc.key" `
        -out "$env:STAND_IN/bmc-ca.pem" -addext 'subjectAltName=IP:127.84.1.1,IP:127.84.1.2,IP:127.84.1.3' 2>$null
    $script:bmcFingerprint = (openssl x509 -in "$env:STAND_IN/bmc-ca.pem" -noout -fingerprint -sha256) -replace '^.*=|:'
    Start-Process node """$PSScriptRoot/bmc.mjs""" -PassThru
}

function Test-Fencing {
    Invoke-Procedure 'hosts: Set up a BMC'
    Invoke-Procedure 'hosts: Test a fencing device' @{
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
    Invoke-Procedure 'maintenance: Drain a host' @{ 'drover node drain*--wait*' = { Wait-Running $vmCount hv1, hv3 } }
    Wait-Running 1 hv2
    Invoke-Procedure 'maintenance: Work on shared switches or storage'
}

function Test-Update {
    Invoke-Procedure 'maintenance: Run a rolling update' @{
        '*-WindowsUpdate' = { Wait-Healthy }
        'drover rolling-update start --nodes hv2' = {
            Wait-Until 'hv2 is told to reboot' { Test-Path "$env:STAND_IN/hv2/reboot-requested" }
            Stop-Machine hv2
            Start-Machine hv2
            Wait-Running 1 hv2
            Wait-Until 'the update of hv2 is recorded' { (Get-Node hv2).updatedAt }
        }
    }
    Invoke-Procedure 'maintenance: Schedule rolling updates'
}

function Test-Upgrade {
    $next = "$package-next"
    Expand-Package $next
    Push-Location $next
    Invoke-Procedure 'hosts: Upgrade Drover' | Tee-Object -Variable said
    Pop-Location
    if (-not ($said -like 'This node is upgraded*')) { throw 'The installer has not upgraded the node.' }
    Wait-Healthy
    if ((drover events) -match 'paused|saved' -match 'lease') { throw 'The upgrade has paused a VM.' }
}

function Test-Replacement {
    Assert-Restarts 0
    Stop-Machine hv3
    Wait-Running $vmCount hv1, hv2
    Wait-State hv3 Down
    Invoke-Procedure 'hosts: Replace a failed host' @{ '*-Join*' = { Wait-Healthy } }
    Wait-Members 'hv1 hv2 hv4'
    Invoke-Procedure 'monitoring: Uptime reports'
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
    Invoke-Procedure 'hosts: Evict a failed host'
    Wait-Members 'hv1 hv4'
    Assert-Restarts 1
}

function Test-Shutdown {
    Invoke-Procedure 'maintenance: Shut down the whole cluster' @{ 'drover cluster stop*' = { Wait-Running 0 } }
    Wait-Running $vmCount
}

function Test-ForcedQuorum {
    Stop-Machine hv4
    Wait-Until 'the cluster has no quorum' { (Get-DroverExitCode status) -eq 4 }
    Invoke-Procedure 'troubleshooting: Force quorum'
    Wait-Running $vmCount hv1
}

$directory.Computers.hv4 = @{ DistinguishedName = 'CN=hv4'; 'msDS-AllowedToDelegateTo' = @(); TrustedToAuthForDelegation = $false }
4, 5 | ForEach-Object { $directory.Addresses["hv$_.corp.example"] = "192.0.2.1$_" }
$servers = @(Start-Emulator)
try {
    $servers += Start-Bmc
    Wait-Emulator
    Set-Location $package
    Test-Installation
    Test-Fencing
    Test-Drain
    Test-Update
    Test-Upgrade
    Test-Replacement
    Test-Renaming
    Test-Eviction
    Test-Shutdown
    Test-ForcedQuorum
    Assert-AllRun -OtherScript Follow-VmProcedures.ps1
    'ok      the procedures for hosts work'
} finally {
    $hosts | ForEach-Object { Stop-Agent $_ }
    $servers | ForEach-Object { $_.Kill($true) }
}
