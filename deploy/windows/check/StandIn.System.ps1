# Part of StandIn.ps1: Task Scheduler, Windows Update, boot and shutdown.

# Task Scheduler

function New-ScheduledTaskAction([Parameter(Mandatory)] [string] $Execute, [string] $Argument) { @{ Execute = $Execute; Argument = $Argument } }

function New-ScheduledTaskTrigger([Parameter(Mandatory)] [switch] $AtStartup) { 'boot' }

function New-ScheduledTaskPrincipal([Parameter(Mandatory)] [string] $UserId, [ValidateSet('ServiceAccount')] [string] $LogonType, [string] $RunLevel) { $UserId }

function New-ScheduledTaskSettingsSet([switch] $AllowStartIfOnBatteries, [switch] $DontStopIfGoingOnBatteries, [timespan] $ExecutionTimeLimit = '3.00:00', [int] $Priority) {
    @{ RunsOnBattery = $AllowStartIfOnBatteries -and $DontStopIfGoingOnBatteries; Limit = $ExecutionTimeLimit }
}

function Register-ScheduledTask([Parameter(Mandatory)] [string] $TaskName, $Action, [ValidateNotNullOrEmpty()] $Trigger, $Principal, $Settings, [string] $Description, [switch] $Force,
    [string] $User, [string] $Password, [string] $RunLevel) {
    $old = $machine.Tasks[$TaskName]
    if ($old -and -not $Force) { throw "The task $TaskName exists." }
    $machine.Tasks[$TaskName] = [hashtable] $PSBoundParameters + @{ State = $old ? $old.State : 'Ready' }
    $machine.Tasks[$TaskName]
}

function Get-ScheduledTask([Parameter(Mandatory)] [string] $TaskName) { $machine.Tasks[$TaskName] ?? (Write-Error "There is no task $TaskName.") }

# Returns at once, and Invoke-Task does the task's work. Only the self-test's task, which has a user, runs here.
function Start-ScheduledTask([Parameter(Mandatory)] [string] $TaskName) {
    $machine.Tasks[$TaskName].State = 'Running'
    if ($machine.Tasks[$TaskName]['User']) { Invoke-Task $machine.Tasks[$TaskName] }
}

function Stop-ScheduledTask([Parameter(Mandatory)] [string] $TaskName) { $machine.Tasks[$TaskName].State = 'Ready' }

function Unregister-ScheduledTask([Parameter(Mandatory)] [string] $TaskName, [switch] $Confirm = $true) {
    if ($Confirm) { throw 'It asks.' }
    if ((Get-ScheduledTask $TaskName).State -eq 'Running') { Add-Change "orphan the process of $TaskName" }
    $machine.Tasks.Remove($TaskName)
}

# The machine is on a UPS's battery, and has the execution policy of Windows 11.
function Invoke-Task([hashtable] $Task) {
    $wasRemote, $machine.IsRemote = $machine.IsRemote, $false
    try {
        $isElevated = $Task['User'] ? $Task['Password'] -and $Task['RunLevel'] -eq 'Highest' : $Task.Principal -eq 'S-1-5-18'
        if ($isElevated -and $Task.Settings.RunsOnBattery -and $Task.Action.Argument -match '-ExecutionPolicy Bypass -File (.*)') {
            $null = & ([scriptblock]::Create("& $($Matches[1])"))
        }
    } finally {
        $machine.IsRemote, $Task.State = $wasRemote, 'Ready'
    }
}

# Boot and shutdown

function Test-ComputerSecureChannel { [CmdletBinding()] param() $machine.Uptime -ge $machine.ControllerAt ? $true : $(throw 'The domain cannot be reached.') }

function Assert-ServiceLogon {
    if ($machine.Uptime -lt $machine.ControllerAt -and -not $machine.HasCachedLogon) { throw 'The service did not start due to a logon failure.' }
    if ($machine.HasWrongPassword) {
        Add-Change 'bad password'
        throw 'The service did not start due to a logon failure.'
    }
}

# Runs a task until it ends, or for at most that long. $Events has script blocks by the second at which they happen.
function Invoke-Timeline([hashtable] $Task, [int] $Duration, [hashtable] $Events) {
    $machine.Uptime = 0
    $machine.OnSecond = {
        if ($Events[$machine.Uptime]) { & $Events[$machine.Uptime] }
        if ($machine.Uptime -gt $Duration) { throw [System.TimeoutException]::new() }
    }
    try {
        if ($Task) { Invoke-Task $Task }
        Start-Sleep -Seconds ($Duration - $machine.Uptime)
    } catch [System.TimeoutException] {
        # The task is still running.
    } finally {
        $machine.OnSecond = $null
    }
}

# Windows tries a delayed start once. Recovery actions do not apply to a service that could not log on.
function Invoke-Boot([int] $Duration, [hashtable] $Events = @{}) {
    $machine.Services['drover-agent'].Status = 'Stopped'
    $Events[120] = { try { Start-Service 'drover-agent' } catch { Add-Change 'event 7038' } }
    Invoke-Timeline ($machine.Tasks.Values | Where-Object { $_['Trigger'] -eq 'boot' }) $Duration $Events
}

# Returns gpsvc if shutdown scripts end before vmms saves the VMs, and otherwise vmms. An unlisted vmms may be first.
function Get-FirstAtShutdown {
    $order = @($machine.Registry['PreshutdownOrder'])
    'vmms' -in $order ? @($order -match '^(gpsvc|vmms)$')[0] : 'vmms'
}

# Windows Update. As on Server 2022, there is only the COM API, which neither downloads nor installs for a remote logon.

class UpdateCollectionStandIn {
    [object[]] $Items = @()
    [int] Add([object] $update) { $this.Items += $update; return $this.Items.Count - 1 }
}

class UpdateStandIn {
    [string] $Title
    [bool] $IsDriver
    [bool] $EulaAccepted
    [bool] $IsDownloaded
    [bool] $NeedsReboot
    [hashtable[]] $Categories = @()
    [hashtable] $InstallationBehavior = @{ Impact = 0 }
    [void] AcceptEula() { $this.EulaAccepted = $true }
}

# A partial failure throws nothing, and only the result of the failed update has its error.
class UpdateResultStandIn {
    [int] $ResultCode
    [int] $HResult
    [bool] $RebootRequired
    [object[]] $Updates
    UpdateResultStandIn([string] $step) { $this.ResultCode = $env:FAILING -eq $step ? 3 : 2 }
    [object] GetUpdateResult([int] $index) { return $this.ResultCode -eq 2 -or $index -gt 0 ? @{ ResultCode = 2; HResult = 0 } : @{ ResultCode = 4; HResult = 0x80070070 } }
}

# One class is the session, its searcher, its downloader and its installer.
class UpdateSessionStandIn {
    [string] $ClientApplicationID
    [UpdateCollectionStandIn] $Updates
    [bool] $ForceQuiet
    [bool] $RebootRequiredBeforeInstallation = $global:machine.BlocksUpdates
    [object] CreateUpdateSearcher() { return $this }
    [object] CreateUpdateInstaller() { return $this.CreateUpdateDownloader() }
    [object] CreateUpdateDownloader() {
        if ($global:machine.IsRemote) { throw 'Access is denied (0x80070005).' }
        return [UpdateSessionStandIn]::new()
    }
    [object] Search([string] $criteria) {
        if ($env:FAILING -eq 'wuauserv') { throw 'The service is disabled (0x80070422).' }
        if ($global:machine['SearchError']) { throw [System.Runtime.InteropServices.COMException]::new('The search failed.', $global:machine.SearchError) }
        $result = [UpdateResultStandIn]::new('Search')
        $result.Updates = @($global:machine.Updates | Where-Object { -not $_.IsDriver -or $criteria -notlike "* AND Type='Software'*" })
        return $result
    }
    [object] Download() {
        if ($this.Updates.Items.Count -eq 0) { throw 'There are no updates (0x80240024).' }
        $this.Updates.Items | ForEach-Object { $_.IsDownloaded = $true }
        return [UpdateResultStandIn]::new('Download')
    }
    [object] Install() {
        $items = $this.Updates.Items
        if ($this.RebootRequiredBeforeInstallation -or $false -in $items.IsDownloaded -or $false -in $items.EulaAccepted) { throw 'The installation is not allowed.' }
        $isExclusive = 2 -in @($items | ForEach-Object { $_.InstallationBehavior?.Impact })
        if ($isExclusive -and $items.Count -gt 1) { throw 'An exclusive update is not alone (0x80240019).' }
        Add-Change "install $($items.Title)"
        $result = [UpdateResultStandIn]::new('Install')
        $result.RebootRequired = $true -in $items.NeedsReboot
        $global:machine.BlocksUpdates = $isExclusive -and $result.RebootRequired
        return $result
    }
}

function New-Object([Parameter(Mandatory)] [string] $ComObject) {
    switch ($ComObject) {
        'Microsoft.Update.Session' { [UpdateSessionStandIn]::new() }
        'Microsoft.Update.UpdateColl' { [UpdateCollectionStandIn]::new() }
        default { throw "The class $ComObject is not registered." }
    }
}
