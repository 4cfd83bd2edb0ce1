# Follows the manual's procedures for VMs, and checks the result of each.
$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/Procedures.ps1"
$hosts = $founders

function Add-ClusterVirtualMachineRole([Parameter(Mandatory)] [string] $VMName) {
    Send-Control 'cluster/role' @{ vm = $VMName; host = $env:COMPUTERNAME.ToLower() }
}

function Get-ClusteredVm([string] $Name) { (Read-Status).vms | Where-Object name -eq $Name }

function Get-Registration([string] $Name, [string[]] $Among = $hosts) {
    $Among | ForEach-Object { Get-EmulatedVm $_ } | Where-Object Name -eq $Name
}

# The emulator removes a VM only as the first half of a restore. The second half would come after this test.
function Remove-Registration([string] $Name, [string] $On) { Send-Control 'vm/restore' @{ vm = $Name; host = $On; seconds = 86400 } }

function Wait-RunningFrom([string] $Name, [string] $Folder) {
    Wait-Until "$Name runs from $Folder only" {
        $running = @(Get-Registration $Name | Where-Object State -eq 'Running')
        $running.Count -eq 1 -and $running.Path -like $Folder -and (Get-ClusteredVm $Name).state -eq 'Running'
    }
}

function Read-StatusText { Read-Status | ConvertTo-Json -Depth 20 }

function Test-Adoption {
    drover vm remove vm03
    Wait-Until 'vm03 has left the cluster' { 'vm03' -notin (Read-Status).vms.name }
    Invoke-Procedure 'vms: Add VMs' @{ 'drover vm add*' = { Wait-Healthy } }
}

function Test-Backup {
    Invoke-Procedure 'vms: Affinity and anti-affinity rules'
    Invoke-Procedure 'troubleshooting: Back up the cluster database'
    drover rules remove shop
    Invoke-Procedure 'troubleshooting: Restore the cluster database'
    # Removing a rule fails unless it exists.
    'shop', 'dc-apart' | ForEach-Object { drover rules remove $_ }
}

function Test-TestFailover {
    Invoke-Procedure 'install: Test failover'
    Wait-Running 1 hv1
    Assert-Restarts 0
}

function Test-Confirmation {
    # The checkpoint makes hv3 test the removal of this VM's stale registration first.
    drover vm migrate vm02 --to hv3 --wait
    Send-Control 'vm/checkpoint' @{ vm = 'vm02' }
    drover failover suspend --reason 'the cluster must not fence hv3 itself'
    Stop-Machine hv3
    Wait-Until 'hv3 can be confirmed' { (Get-DroverExitCode node confirm-dead hv3 --reason test --dry-run) -eq 0 }
    Invoke-Procedure 'troubleshooting: Confirm that a host is off'
    drover failover resume
    Wait-RunningFrom vm03 '\\fs\vms\vm03\drover\*'
    Wait-RunningFrom vm02 '\\fs\vms\vm02\drover\*'
    Assert-Restarts 2
    Start-Machine hv3
    Wait-Until 'hv3 has removed the stale registration without checkpoints' { -not (Get-Registration vm03 hv3) }
    Wait-Until 'hv3 has removed the one with a checkpoint too' { -not (Get-Registration vm02 hv3) } -Minutes 6
    Assert-Restarts 2
    Wait-Healthy
}

function Test-VmRestore {
    $owner = (Get-ClusteredVm vm03).node
    Invoke-Procedure 'storage: Restore a VM after a failover' @{
        'drover vm stop*' = {
            Remove-Registration vm03 $owner
            Send-Control 'vm/create' @{ vm = 'vm03'; host = $owner; on = $false }
        }
    }
    Wait-RunningFrom vm03 '\\fs\vms\vm03'
    Wait-Healthy
}

function Test-ConflictingCopy {
    Send-Control 'vm/copy' @{ vm = 'vm01'; as = 'replica'; to = 'hv2'; folder = 'D:\replicas\vm01' }
    Send-Control 'vm/replication' @{ vm = 'vm01'; host = 'hv2'; do = 'failover' }
    Send-Control 'vm/state' @{ vm = 'vm01'; host = 'hv2'; to = 'running' }
    Wait-Until 'the conflict is reported' { (Read-StatusText) -match 'conflicting_copy' }
    Send-Control 'vm/state' @{ vm = 'vm01'; host = 'hv1'; to = 'off' }
    Wait-Until 'the original is off' { (Get-ClusteredVm vm01).state -ne 'Running' }
    Invoke-Procedure 'vms: Conflicting copies'
    Wait-RunningFrom vm01 'D:\replicas\vm01'
    Wait-Until 'the conflict has ended' { ($status = Read-StatusText) -and $status -notmatch 'conflicting_copy' }
}

function Test-PreviousConfiguration {
    # The restored VM may have started on another host.
    if ((Get-ClusteredVm vm03).node -ne 'hv3') { drover vm migrate vm03 --to hv3 --wait }
    # Both other hosts try once. With the default, the attempts take over two minutes.
    drover vm set vm03 maxRelocates=1
    Send-Control 'misbehave' @{ name = 'guest-state-keeps-path' }
    Stop-Machine hv3
    Wait-Until 'the cluster has given up starting vm03' { (Get-ClusteredVm vm03).state -eq 'Failed' }
    Start-Machine hv3
    Wait-Until 'the status recommends the repair' { (Read-StatusText) -match 'run drover vm repair' }
    Invoke-Procedure 'storage: Repair a stale registration'
    Wait-RunningFrom vm03 '\\fs\vms\vm03'
}

function Test-WindowsCluster {
    Send-Control 'cluster' @{ nodes = $hosts -join ',' }
    foreach ($name in 'sql1', 'sql2') {
        Send-Control 'vm/create' @{ vm = $name; host = 'hv1' }
        Send-Control 'cluster/role' @{ vm = $name }
    }
    Wait-Until 'both roles are listed' { @((drover status) -match 'role +sql\d +online').Count -eq 2 }
    Invoke-Procedure 'beyond-failover-clustering: Adopt roles'
    Wait-Until 'both VMs are highly available' { (Get-ClusteredVm sql1).care -eq 'Protected' -and (Get-ClusteredVm sql2).care -eq 'Protected' }
    Invoke-Procedure 'beyond-failover-clustering: Return a VM to the Windows cluster'
    Wait-Until 'sql1 is only a role' { (Get-ClusteredVm sql1 | Where-Object { $_.spec.PSObject.Properties['discovered'] }) -and (drover status) -match 'role +sql1 +online' }
}

$emulator = Start-Emulator
try {
    Wait-Emulator
    Set-Location $package
    Test-Installation
    Test-Adoption
    Test-Backup
    Test-TestFailover
    Test-Confirmation
    Test-VmRestore
    Test-ConflictingCopy
    Test-PreviousConfiguration
    Test-WindowsCluster
    Assert-AllRun -OtherScript Follow-HostProcedures.ps1
    'ok      the procedures for VMs work'
} finally {
    $hosts | ForEach-Object { Stop-Agent $_ }
    $emulator.Kill($true)
}
