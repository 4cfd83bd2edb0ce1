<#
.SYNOPSIS
Tests Drover's assumptions about Windows on this host (-SelfTest), and records the host's answers.

.DESCRIPTION
With -SelfTest, the script installs Drover, tests it with small test VMs, and then removes everything. It first lists
the changes and asks for confirmation. Run it as an administrator; no domain, share or second host is needed. It writes
report.md and report.json. The exit code is 0 if the test passed, 1 if it failed, and 2 if the host is unsuitable or
you declined. After a failed step, it continues with those that do not depend on it:

  Facts         reads the shutdown order, the Windows Update API, and the sizes and locks of a running VM's files
  Installer     installs Drover twice, with a temporary local administrator and a client certificate
  Calls         runs the smoke test and the health checks, controls test VMs, and times a pause and parallel reads
  Refusals      starts a VM without its disk, and one with too many processors
  TPM           removes the test's guardian, and starts a VM with only its certificates
  Share         copies and renames files on a temporary share, cancels a copy, and closes a handle
  Updates       searches for Windows updates for up to five minutes, and installs none
  Crash         ends a test VM's worker process, and expects the crash event and a restart
  Self-fencing  freezes the agent, and expects the watchdog process to pause a VM, or to end it while WinRM is stopped
  Failover      copies a VM configuration, removes the stale registration and starts the copy, also with checkpoints

Without -SelfTest, it runs ten tests, A to J. They are read-only unless you pass an -Include switch. Each switch says what
it changes; use disposable VMs and hosts.

Each result is one JSON line in OutputFolder\records.jsonl. It holds the request (kind, namespace, query or class and
method, arguments), the returned instances (name, type and value of each property, in order), the return value, the
duration and any error identifiers. Records do not depend on the Windows language: enumerations are recorded by name and
errors by identifier, never by message.

The records keep numbers, times, GUIDs and the terms of Windows. Names, paths, addresses, notes and all other text are
replaced with consistent placeholders. Passwords and keys are never queried. Review the file before sharing it.

.PARAMETER OutputFolder
Folder for the records, created if missing. Records are appended; -SelfTest replaces them.

.PARAMETER SelfTest
Runs the self-test. The host must not have Drover installed, belong to a failover cluster, or have running VMs.

.PARAMETER Force
With -SelfTest: does not ask for confirmation.

.PARAMETER CleanUp
With -SelfTest: only undoes the changes of a self-test that was killed.

.PARAMETER Tests
Tests to run, as letters from A to J. Default: all.

.PARAMETER OtherHost
Fully qualified name of another host. Test B queries that host through WinRM, test G also through CIM on port 5985, and
test F migrates TestVM to it.

.PARAMETER TestVM
Name of a disposable VM for tests D and F. Test G checks the VM's compatibility with OtherHost without migrating it.

.PARAMETER IncludePower
Test D also starts, pauses, saves and turns off TestVM.

.PARAMETER IncludeSettings
Test E also changes the migration limit and the performance option, then restores them.

.PARAMETER IncludeMoves
Test F also migrates TestVM to OtherHost, after two cancelled migrations. To move the VM back, run test F on the other
host.

.PARAMETER IncludeFailover
Test H also registers ConfigurationFile in place on this host and starts the VM. Power off the VM's former host first.

.PARAMETER ConfigurationFile
For test H: the .vmcx file of a VM whose host is off.

.PARAMETER IncludeLoad
Test I polls for LoadDuration instead of 20 times.

.PARAMETER LoadDuration
How long test I polls, at 2-second intervals. Default: 24 hours.

.EXAMPLE
.\Test-DroverHost.ps1 -SelfTest -OutputFolder C:\Temp\drover-test

.EXAMPLE
.\Test-DroverHost.ps1 -OutputFolder C:\Temp\drover-test -OtherHost hv2.corp.example
#>
#Requires -Version 5.1
#Requires -Modules Hyper-V
[CmdletBinding(SupportsShouldProcess)]
param(
    [Parameter(Mandatory)] [string] $OutputFolder,
    [ValidateSet('A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'I', 'J')] [string[]] $Tests = @('A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'I', 'J'),
    [string] $OtherHost,
    [string] $TestVM,
    [switch] $IncludePower,
    [switch] $IncludeSettings,
    [switch] $IncludeMoves,
    [switch] $IncludeFailover,
    [string] $ConfigurationFile,
    [switch] $IncludeLoad,
    [timespan] $LoadDuration = '1.00:00:00',
    [switch] $SelfTest,
    [switch] $Force,
    [switch] $CleanUp
)
Set-StrictMode -Version 3.0
$ErrorActionPreference = 'Stop'
$ProgressPreference = 'SilentlyContinue'
$namespace = 'root\virtualization\v2'
$resource = 'http://schemas.microsoft.com/wbem/wsman/1/wmi/root/virtualization/v2'
$wql = 'http://schemas.microsoft.com/wbem/wsman/1/WQL'
$state = @{ Sequence = 0; Test = ''; Placeholders = @{} }
# CIM takes these states as numbers.
$requested = [ordered] @{ Enabled = 2; Disabled = 3; ShutDown = 4; Offline = 6; Quiesce = 9; Reset = 11 }
$jobRequest = @{ Terminate = 4; Kill = 5 }
$deadline = [timespan]::FromMinutes(5)

# These files share this script's scope, including its parameters.
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Delegation.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Test.Fields.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Test.Placeholders.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Test.Records.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Test.Cim.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Test.Host.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Test.Lifecycle.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Test.Migration.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\WindowsCluster.ps1')

$runs = [ordered] @{
    A = { Test-Environment }
    B = { Test-Authentication }
    C = { Test-Reading }
    D = { Test-PowerState }
    E = { Test-Setting }
    F = { Test-Move }
    G = { Test-Compatibility }
    H = { Test-Failover }
    I = { Test-Load }
    J = { Test-Locale }
}

function Invoke-HostTest {
    param([string[]] $Letters)

    Get-Placeholder -Kind 'host' -Text $env:COMPUTERNAME | Out-Null
    $failed = @()
    foreach ($letter in $runs.Keys) {
        if ($letter -notin $Letters) {
            continue
        }
        $state.Test = $letter
        try {
            & $runs[$letter]
        } catch {
            $failed += $letter
            Write-Warning "${letter}: $($_.Exception.Message)"
        }
    }
    Write-Output "$($state.Sequence) records in $recordFile"
    if ($failed.Count -gt 0) {
        throw "Not finished: $($failed -join ', '). See the warnings above."
    }
}

# .NET and Hyper-V do not know PowerShell's current folder.
$OutputFolder = $PSCmdlet.GetUnresolvedProviderPathFromPSPath($OutputFolder)
if ($ConfigurationFile) {
    $ConfigurationFile = $PSCmdlet.GetUnresolvedProviderPathFromPSPath($ConfigurationFile)
}
# Create the output folder even with -WhatIf.
[System.IO.Directory]::CreateDirectory($OutputFolder) | Out-Null
$recordFile = Join-Path -Path $OutputFolder -ChildPath 'records.jsonl'
if (-not $SelfTest) {
    if ($Force -or $CleanUp) {
        throw '-Force and -CleanUp need -SelfTest.'
    }
    Invoke-HostTest -Letters $Tests
    return
} elseif (@($PSBoundParameters.Keys) -match '^(Tests|OtherHost|TestVM|Include.*|ConfigurationFile|LoadDuration)$') {
    throw '-SelfTest takes only -OutputFolder, -Force, -CleanUp and -WhatIf.'
}
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Layout.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Launcher.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\CertificateLogin.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Account.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Network.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Service.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\ShutdownOrder.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Test.SelfTest.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Test.Setup.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Test.CleanUp.ps1')
exit (Invoke-SelfTest)
