<#
.SYNOPSIS
Installs Windows updates on a host that a rolling update has drained.

.DESCRIPTION
Use this script as the update command of "drover rolling-update run". Run that command on a machine outside the cluster,
as an administrator of the hosts. The script installs the software updates that Windows Update or WSUS has assigned to
the host, and exits with 3010 if the host needs a reboot. It leaves virus definitions to Defender. If an update fails,
it installs the others, reports them, and then fails. It refuses Azure Local 23H2 and later, and Storage Spaces Direct
before Windows Server 2022, which Microsoft's own tools must update.

Windows Update refuses to install for a remote caller, so the host runs a copy of this script as SYSTEM, in the temporary
scheduled task Drover-Update. If the connection is lost, that task continues, and the next call waits for it.

.PARAMETER Reboot
Restarts the host instead of installing updates.

.PARAMETER IncludeDrivers
Also installs the drivers that are assigned to the host.

.PARAMETER SearchOnly
Only lists the updates that would be installed. The agent uses this switch before a drain, and so does the self-test.

.PARAMETER Here
Acts on this machine instead of a remote host. The agent uses this switch after "Install-Drover.ps1 -WindowsUpdate".

.PARAMETER ResultFile
For the scheduled task: with -Here, writes the result to this file as JSON instead of reporting it.

.EXAMPLE
drover rolling-update run --limit 3h --command "powershell -File Update-DroverHost.ps1" --reboot-command "powershell -File Update-DroverHost.ps1 -Reboot"
#>
[CmdletBinding()]
param(
    [switch] $Reboot,
    [switch] $Here,
    [string] $ResultFile,
    [switch] $IncludeDrivers,
    [switch] $SearchOnly
)
Set-StrictMode -Version Latest
$ErrorActionPreference = 'Stop'

if (-not $Here -and -not $env:DROVER_NODE) {
    throw 'DROVER_NODE is not set: this is a command for drover rolling-update run.'
}
if ($Reboot -and $Here) {
    # The delay lets the cluster learn that the reboot was ordered. The reason is a planned hotfix.
    & (Join-Path -Path $env:SystemRoot -ChildPath 'System32\shutdown.exe') '/r' '/t' '10' '/d' 'p:2:17'
    exit $LASTEXITCODE
} elseif ($Reboot) {
    Restart-Computer -ComputerName $env:DROVER_NODE -Force
    exit 0
}

# OperationResultCode. The next value, "succeeded with errors", is a failure here.
$succeeded = 2
$outcome = @{ Messages = @(); Installed = 0; NeedsReboot = $false; Failure = ''; HResult = 0 }
$failures = [System.Collections.Generic.List[string]]::new()

# Returns why this host must be updated in another way; nothing if it need not. A query that fails is an error.
function Get-Refusal {
    $azureLocal = 406
    $windows = Get-CimInstance -ClassName 'Win32_OperatingSystem'
    $build = [int] $windows.BuildNumber
    if ($windows.OperatingSystemSKU -eq $azureLocal -and $build -ge 25398) {
        return 'Microsoft supports only its own updates on Azure Local 23H2 and later; use Azure Update Manager or Start-SolutionUpdate'
    } elseif ($build -ge 20348) {
        return
    }
    # The feature alone leaves the cluster service disabled.
    $service = Get-Service -Name 'ClusSvc' -ErrorAction SilentlyContinue
    $joined = Get-ItemProperty -Path 'HKLM:\SYSTEM\CurrentControlSet\Services\ClusSvc\Parameters' -Name 'ClusterName' -ErrorAction SilentlyContinue
    if ($null -eq $service -or ("$($service.StartType)" -eq 'Disabled' -and -not ($joined -and $joined.ClusterName))) {
        return
    }
    $enabled = @(Get-CimInstance -Namespace 'root\MSCluster' -ClassName 'MSCluster_Cluster' -OperationTimeoutSec 60 | ForEach-Object { $_.S2DEnabled })
    if ("$enabled" -eq '1') {
        'Storage Spaces Direct before Windows Server 2022 needs storage maintenance mode for a reboot; use Cluster-Aware Updating (Invoke-CauRun)'
    } elseif ("$enabled" -ne '0') {
        throw 'The Windows cluster does not say whether it uses Storage Spaces Direct.'
    }
}

function Test-PendingReboot {
    $keys = 'WindowsUpdate\Auto Update\RebootRequired', 'Component Based Servicing\RebootPending'
    [bool] ($keys | Where-Object { Test-Path -LiteralPath "HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\$_" })
}

# After a reboot, Windows answers while it is still installing. It may yet take an update back, or reboot again.
function Wait-Servicing {
    $key = 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Component Based Servicing\Interface'
    $inProgress = 2
    for ($seconds = 0; Test-Path -LiteralPath $key; $seconds += 10) {
        $state = Get-ItemProperty -Path $key -Name 'ServicingInProgress' -ErrorAction SilentlyContinue
        if (-not $state -or $state.ServicingInProgress -ne $inProgress) {
            return
        } elseif ($seconds -ge 1800) {
            throw 'Windows is still installing earlier updates after 30 minutes.'
        }
        Start-Sleep -Seconds 10
    }
}

# Definitions come several times a day, and need neither a drain nor a reboot.
function Test-VirusDefinition {
    param($Update)

    $definitionUpdates = 'e0789628-ce08-4437-be74-2495b842f43b'
    [bool] ($Update.Categories | Where-Object { $_.CategoryID -eq $definitionUpdates })
}

# Returns the updates for which a download or an installation has succeeded, and notes the failures of the others.
function Select-SuccessfulUpdate {
    param($Result, [object[]] $Updates, [string] $Verb)

    $known = $failures.Count
    for ($i = 0; $i -lt $Updates.Count; $i++) {
        $each = $Result.GetUpdateResult($i)
        if ($each.ResultCode -eq $succeeded) {
            $Updates[$i]
        } else {
            $failures.Add(('Could not {0} {1} (0x{2:X8}).' -f $Verb, $Updates[$i].Title, $each.HResult))
        }
    }
    if ($Result.ResultCode -ne $succeeded -and $failures.Count -eq $known) {
        $failures.Add(('Could not {0} the updates (0x{1:X8}).' -f $Verb, $Result.HResult))
    }
}

function ConvertTo-UpdateCollection {
    param([object[]] $Updates)

    $collection = New-Object -ComObject 'Microsoft.Update.UpdateColl'
    foreach ($update in $Updates) {
        $null = $collection.Add($update)
    }
    # The comma keeps PowerShell from unrolling the collection.
    , $collection
}

function Install-UpdateBatch {
    param($Session, [object[]] $Updates)

    $titles = @($Updates | ForEach-Object { $_.Title }) -join ', '
    $installer = $Session.CreateUpdateInstaller()
    if ($installer.RebootRequiredBeforeInstallation) {
        if (-not $outcome.NeedsReboot) {
            throw "Restart the host first: an earlier installation blocks $titles."
        }
        $outcome.Messages += "Postponed until the next rolling update, because Windows must restart first: $titles."
        return
    }
    foreach ($update in $Updates) {
        if (-not $update.EulaAccepted) {
            $update.AcceptEula()
        }
    }
    $downloader = $Session.CreateUpdateDownloader()
    $downloader.Updates = ConvertTo-UpdateCollection -Updates $Updates
    $downloaded = @(Select-SuccessfulUpdate -Result ($downloader.Download()) -Updates $Updates -Verb 'download')
    if ($downloaded.Count -eq 0) {
        return
    }
    $installer.Updates = ConvertTo-UpdateCollection -Updates $downloaded
    $installer.ForceQuiet = $true
    $result = $installer.Install()
    $installed = @(Select-SuccessfulUpdate -Result $result -Updates $downloaded -Verb 'install')
    $outcome.Messages += @($installed | ForEach-Object { "Installed: $($_.Title)" })
    $outcome.Installed += $installed.Count
    $outcome.NeedsReboot = $outcome.NeedsReboot -or $result.RebootRequired
}

function Install-AssignedUpdate {
    Wait-Servicing
    $session = New-Object -ComObject 'Microsoft.Update.Session'
    $session.ClientApplicationID = 'Drover'
    $criteria = 'IsInstalled=0 AND IsHidden=0 AND IsAssigned=1'
    if (-not $IncludeDrivers) {
        $criteria += " AND Type='Software'"
    }
    $found = $session.CreateUpdateSearcher().Search($criteria)
    if ($found.ResultCode -ne $succeeded) {
        throw "The search for updates was incomplete (result code $($found.ResultCode))."
    }
    $pending = @($found.Updates | Where-Object { -not (Test-VirusDefinition -Update $_) })
    if ($SearchOnly) {
        $outcome.Messages += @($pending | ForEach-Object { "Pending: $($_.Title)" }) + "Pending updates: $($pending.Count)"
        $outcome.NeedsReboot = Test-PendingReboot
        return
    }
    $requiresExclusiveHandling = 2
    $ordinary = @()
    foreach ($update in $pending) {
        if ($null -ne $update.InstallationBehavior -and $update.InstallationBehavior.Impact -eq $requiresExclusiveHandling) {
            Install-UpdateBatch -Session $session -Updates @($update)
        } else {
            $ordinary += $update
        }
    }
    if ($ordinary.Count -gt 0) {
        Install-UpdateBatch -Session $session -Updates $ordinary
    }
    $outcome.Messages += "Installed updates: $($outcome.Installed)"
    $outcome.NeedsReboot = $outcome.NeedsReboot -or (Test-PendingReboot)
}

# Runs on the host, and returns the task's result as JSON. The maintenance run's --limit bounds the wait.
$runAsTask = {
    param([string] $ScriptText, [string] $Switches)

    $ErrorActionPreference = 'Stop'
    $name = 'Drover-Update'
    # SYSTEM runs the copy, so it goes where only administrators can write.
    $folder = Join-Path -Path $env:SystemRoot -ChildPath $name
    $copy = Join-Path -Path $folder -ChildPath 'Update-DroverHost.ps1'
    $report = Join-Path -Path $folder -ChildPath 'result.json'
    $isActive = { [bool] (Get-ScheduledTask -TaskName $name -ErrorAction SilentlyContinue | Where-Object { "$($_.State)" -in 'Queued', 'Running' }) }
    if (-not (& $isActive)) {
        New-Item -Path $folder -ItemType 'Directory' -Force | Out-Null
        [System.IO.File]::Delete($report)
        [System.IO.File]::WriteAllText($copy, $ScriptText)
        $powershell = Join-Path -Path $env:SystemRoot -ChildPath 'System32\WindowsPowerShell\v1.0\powershell.exe'
        $task = @{
            Action    = New-ScheduledTaskAction -Execute $powershell -Argument "-NoProfile -NonInteractive -ExecutionPolicy Bypass -File ""$copy"" -Here $Switches -ResultFile ""$report"""
            Principal = New-ScheduledTaskPrincipal -UserId 'S-1-5-18' -LogonType 'ServiceAccount' -RunLevel 'Highest'
            Settings  = New-ScheduledTaskSettingsSet -AllowStartIfOnBatteries -DontStopIfGoingOnBatteries
        }
        Register-ScheduledTask -TaskName $name @task -Force | Out-Null
        Start-ScheduledTask -TaskName $name
    }
    # A task may still be Ready just after its start, so it gets a minute.
    for ($seconds = 0; (& $isActive) -or ($seconds -lt 60 -and -not (Test-Path -LiteralPath $report)); $seconds += 5) {
        Start-Sleep -Seconds 5
    }
    try {
        if (-not (Test-Path -LiteralPath $report)) {
            throw "The scheduled task $name ended without a result. Check whether a policy keeps SYSTEM from running $copy."
        }
        [System.IO.File]::ReadAllText($report)
    } finally {
        Unregister-ScheduledTask -TaskName $name -Confirm:$false
        Remove-Item -LiteralPath $folder -Recurse -Force
    }
}

if ($Here) {
    try {
        $refusal = Get-Refusal
        if ($refusal) {
            $outcome.Messages += "Refused: $refusal"
            $outcome.Failure = "This host is not updated: $refusal."
        } else {
            Install-AssignedUpdate
        }
    } catch {
        $failures.Add("$_")
        $outcome.HResult = $_.Exception.GetBaseException().HResult
    }
    if ($failures.Count -gt 0) {
        $outcome.Failure = "Windows Update failed. $($failures -join ' ')"
        if ($outcome.NeedsReboot) {
            $outcome.Failure += ' Reboot the host before you resume it, because other updates need that.'
        }
    }
    if ($ResultFile) {
        [System.IO.File]::WriteAllText($ResultFile, (ConvertTo-Json -InputObject $outcome))
        exit 0
    }
} else {
    $ownText = [System.IO.File]::ReadAllText($PSCommandPath)
    $switches = "$(if ($IncludeDrivers) { '-IncludeDrivers' }) $(if ($SearchOnly) { '-SearchOnly' })"
    $outcome = ConvertFrom-Json -InputObject (Invoke-Command -ComputerName $env:DROVER_NODE -ScriptBlock $runAsTask -ArgumentList $ownText, $switches)
}
try {
    # The agent reads the titles as UTF-8.
    [Console]::OutputEncoding = [System.Text.UTF8Encoding]::new($false)
} catch {
    Write-Verbose "Without a console, the output keeps its code page: $_"
}
Write-Output $outcome.Messages
if ($outcome.Failure) {
    throw $outcome.Failure
} elseif ($outcome.NeedsReboot) {
    exit 3010
}
