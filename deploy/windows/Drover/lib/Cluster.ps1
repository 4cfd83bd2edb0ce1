# The commands for the cluster as a whole: its capacity, incidents, automatic action, balance and maintenance.

function Get-DroverCapacity {
    <#
    .SYNOPSIS
    Shows how many simultaneous host failures the cluster can tolerate, and the effects of the worst failures.

    .EXAMPLE
    (Get-DroverCapacity).Tolerated
    #>
    [CmdletBinding()]
    [OutputType('Drover.Capacity')]
    param()

    ConvertTo-DroverObject -Message (Invoke-Query -Caller $PSCmdlet -Method 'GetCapacity') -Type 'Capacity'
}

function Get-DroverIncident {
    <#
    .SYNOPSIS
    Shows the last incident: the first symptom, each VM's outage, and what you still need to do.

    .PARAMETER Before
    Shows the last incident before this time.

    .EXAMPLE
    (Get-DroverIncident).Outages
    #>
    [CmdletBinding()]
    [OutputType('Drover.Incident')]
    param(
        [ValidateNotNullOrEmpty()] [object] $Before
    )

    $request = if ($Before) { @{ until = Resolve-Time -Caller $PSCmdlet -Value $Before } } else { @{} }
    foreach ($incident in (Invoke-Query -Caller $PSCmdlet -Method 'GetIncident' -Request $request).incident) {
        ConvertTo-DroverObject -Message $incident -Type 'Incident'
    }
}

function Get-DroverAvailability {
    <#
    .SYNOPSIS
    Shows each VM's total and monthly uptime percentage, and its outages. Month boundaries are in UTC.

    .PARAMETER Name
    The VMs to show. Default: all.

    .PARAMETER After
    The start of the period to show.

    .EXAMPLE
    (Get-DroverAvailability sql1).Outages
    #>
    [CmdletBinding()]
    [OutputType('Drover.Availability')]
    param(
        [Parameter(Position = 0)] [string[]] $Name = @(),
        [ValidateNotNullOrEmpty()] [object] $After
    )

    $request = @{ vms = $Name; skip = 0 }
    if ($After) { $request.since = Resolve-Time -Caller $PSCmdlet -Value $After }
    do {
        $answer = Invoke-Query -Caller $PSCmdlet -Method 'GetAvailability' -Request $request
        $vms = @($answer | ForEach-Object { $_.vms })
        $partial = @($vms | Where-Object { $_.PSObject.Properties['omittedOutages'] -and $_.omittedOutages -gt 0 })
        if ($partial.Count -gt 0 -and -not $request.ContainsKey('allOutages')) {
            # The short answer is enough for most clusters.
            $request.allOutages = $true
            continue
        }
        $partial | ForEach-Object { Write-Warning "$($_.omittedOutages) earlier outages of $($_.vm) are not listed." }
        $vms | ForEach-Object { ConvertTo-DroverObject -Message $_ -Type 'Availability' }
        $request.skip += $vms.Count
    } while ($vms.Count -gt 0 -and $request.skip -lt $answer.total)
}

function Disable-DroverFailover {
    <#
    .SYNOPSIS
    Suspends automatic failover. The cluster stops fencing hosts, and stops starting and moving VMs automatically.

    .PARAMETER For
    Resumes automatic failover after this time. By default, it stays suspended until you run Enable-DroverFailover.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Disable-DroverFailover -For 0:30 -Reason 'new switch'
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [ValidateNotNullOrEmpty()] [object] $For,
        [string] $Reason
    )

    $request = if ($null -ne $For) { @{ length = Resolve-Duration -Caller $PSCmdlet -Value $For } } else { @{} }
    Invoke-Change -Caller $PSCmdlet -Target 'the cluster' -Action 'suspend automatic failover' -Method 'Disarm' -Request $request -Reason $Reason
}

function Enable-DroverFailover {
    <#
    .SYNOPSIS
    Resumes automatic failover.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Enable-DroverFailover
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [string] $Reason
    )

    Invoke-Change -Caller $PSCmdlet -Target 'the cluster' -Action 'resume automatic failover' -Method 'Arm' -Request @{} -Reason $Reason
}

function Optimize-DroverCluster {
    <#
    .SYNOPSIS
    Balances the hosts with a few live migrations.

    .PARAMETER Wait
    Shows progress until the operation ends. Reports an error if the operation does not complete.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Optimize-DroverCluster -WhatIf
    #>
    [CmdletBinding(SupportsShouldProcess)]
    [OutputType('Drover.Operation')]
    param(
        [switch] $Wait,
        [string] $Reason
    )

    Invoke-Change -Caller $PSCmdlet -Target 'the cluster' -Action 'balance' -Method 'Balance' -Request @{} -Reason $Reason -Wait $Wait
}

function Clear-DroverNode {
    <#
    .SYNOPSIS
    Evacuates hosts: migrates their VMs to other hosts as far as capacity allows, without entering maintenance mode.

    .PARAMETER Name
    The names of the nodes. Accepts pipeline input.

    .PARAMETER Wait
    Shows progress until the operation ends. Reports an error if the operation does not complete.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Clear-DroverNode hv1 -Wait
    #>
    [CmdletBinding(SupportsShouldProcess)]
    [OutputType('Drover.Operation')]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [switch] $Wait,
        [string] $Reason
    )

    process {
        foreach ($each in $Name) {
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'evacuate' -Method 'EvacuateNode' -Request @{ node = $each } -Reason $Reason -Wait $Wait
        }
    }
}

function Clear-DroverQuarantine {
    <#
    .SYNOPSIS
    Ends the quarantine of nodes, so that they can run VMs again.

    .PARAMETER Name
    The names of the nodes. Accepts pipeline input.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Clear-DroverQuarantine hv1
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [string] $Reason
    )

    process {
        foreach ($each in $Name) {
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'release from quarantine' -Method 'ClearQuarantine' -Request @{ node = $each } -Reason $Reason
        }
    }
}

function Clear-DroverFault {
    <#
    .SYNOPSIS
    Clears nodes' hardware faults after a repair.

    .PARAMETER Name
    The names of the nodes. Accepts pipeline input.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Clear-DroverFault hv1 -Reason 'new memory'
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [string] $Reason
    )

    process {
        foreach ($each in $Name) {
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'clear the faults' -Method 'ClearFaults' -Request @{ node = $each } -Reason $Reason
        }
    }
}

function Stop-DroverOperation {
    <#
    .SYNOPSIS
    Cancels operations.

    .PARAMETER Id
    The IDs of the operations. Accepts pipeline input.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Get-DroverOperation | Where-Object State -eq Running | Stop-DroverOperation
    #>
    [CmdletBinding(SupportsShouldProcess)]
    [OutputType('Drover.Operation')]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipelineByPropertyName)] [string[]] $Id,
        [string] $Reason
    )

    process {
        foreach ($each in $Id) {
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'cancel' -Method 'CancelOperation' -Request @{ id = $each } -Reason $Reason
        }
    }
}

function Get-DroverMaintenance {
    <#
    .SYNOPSIS
    Shows the current or last rolling update.

    .EXAMPLE
    (Get-DroverMaintenance).Pending
    #>
    [CmdletBinding()]
    [OutputType('Drover.Maintenance')]
    param()

    foreach ($run in (Invoke-Query -Caller $PSCmdlet -Method 'GetConfig').maintenance) {
        ConvertTo-DroverObject -Message $run -Type 'Maintenance'
    }
}

function Start-DroverMaintenance {
    <#
    .SYNOPSIS
    Starts or schedules a rolling update. Parameters that you omit default to the maintenance.* settings.

    .PARAMETER Node
    The hosts to update, in this order. Default: all hosts that are up, empty ones last.

    .PARAMETER At
    When to start: a DateTime, or text such as 2am or 'sat 02:00', which means the next occurrence. Default: now.

    .PARAMETER Until
    Does not start updating another host after this time: a time such as 06:00, or a duration such as 4h, counted from
    the start.

    .PARAMETER PreferPlannedFailover
    Applies -Immovable only to the VMs that cannot leave by a planned failover.

    .PARAMETER LeaveOthers
    Updates and reboots a host even if monitor-only or unclustered VMs are still running on it.

    .PARAMETER Immovable
    What to do with VMs that cannot be migrated. With Fail, the host's update fails. Run leaves the VMs running. Save
    and ShutDown stop the VMs until the host returns to service.

    .PARAMETER MaxFailures
    Stops the rolling update when the update has failed on more than this number of hosts.

    .PARAMETER Limit
    The time limit for each step: the drain, the update and each wait.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Start-DroverMaintenance -At '2027-01-09 02:00' -Until '2027-01-09 06:00'
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [string[]] $Node = @(),
        [ValidateNotNullOrEmpty()] [object] $At,
        [ValidateNotNullOrEmpty()] [object] $Until,
        [switch] $LeaveOthers,
        [switch] $PreferPlannedFailover,
        [ValidateSet('Fail', 'Run', 'Save', 'ShutDown')] [string] $Immovable,
        [ValidateRange(0, 1000)] [int] $MaxFailures = 0,
        [ValidateNotNullOrEmpty()] [object] $Limit,
        [string] $Reason
    )

    $request = @{ nodes = $Node; maxFailures = $MaxFailures }
    if ($null -ne $At) { $request.at = Resolve-Time -Caller $PSCmdlet -Value $At -Kind 'Future' }
    if ($null -ne $Until) { $request.until = Resolve-Time -Caller $PSCmdlet -Value $Until -Kind 'Future' -After $request.at }
    if ($LeaveOthers) { $request.leaveOthers = $true }
    if ($PreferPlannedFailover) { $request.preferPlannedFailover = $true }
    if ($Immovable) { $request.immovable = $Immovable }
    if ($PSBoundParameters.ContainsKey('Limit')) { $request.limit = Resolve-Duration -Caller $PSCmdlet -Value $Limit }
    Invoke-Change -Caller $PSCmdlet -Target 'a rolling update' -Action 'start' -Method 'StartMaintenance' -Request $request -Reason $Reason
}

function Clear-DroverMissedUpdate {
    <#
    .SYNOPSIS
    Stops reporting missed updates as problems, for example after you have updated a host yourself.
    A host that you name is no longer unproven, so its patch may reach the next host.

    .PARAMETER Node
    The hosts. By default, all that are not unproven.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Clear-DroverMissedUpdate -Node hv3 -Reason 'updated manually'
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [string[]] $Node = @(),
        [string] $Reason
    )

    Invoke-Change -Caller $PSCmdlet -Target 'the missed updates' -Action 'dismiss' -Method 'DismissMissedUpdates' -Request @{ nodes = $Node } -Reason $Reason
}

function Resume-DroverMaintenance {
    <#
    .SYNOPSIS
    Resumes a paused or stopped rolling update.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Resume-DroverMaintenance
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [string] $Reason
    )

    Invoke-Change -Caller $PSCmdlet -Target 'the rolling update' -Action 'resume' -Method 'ResumeMaintenance' -Request @{} -Reason $Reason
}

function Suspend-DroverMaintenance {
    <#
    .SYNOPSIS
    Pauses the rolling update after the current host has returned to service.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Suspend-DroverMaintenance
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [string] $Reason
    )

    Invoke-Change -Caller $PSCmdlet -Target 'the rolling update' -Action 'pause' -Method 'PauseMaintenance' -Request @{} -Reason $Reason
}

function Stop-DroverMaintenance {
    <#
    .SYNOPSIS
    Cancels the rolling update. The current host returns to service, unless its update command has already started.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Stop-DroverMaintenance
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [string] $Reason
    )

    Invoke-Change -Caller $PSCmdlet -Target 'the rolling update' -Action 'cancel' -Method 'CancelMaintenance' -Request @{} -Reason $Reason
}
