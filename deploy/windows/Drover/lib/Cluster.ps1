# The commands for the cluster as a whole: its capacity, incidents, automatic action, balance and maintenance.

function Get-DroverCapacity {
    <#
    .SYNOPSIS
    Shows how many hosts may fail, and what the worst failures would do.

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
    Shows the last failure: its first sign, each VM's outage, and what is still to do.

    .PARAMETER Before
    The last failure before this time.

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
    Shows each VM's share of time up, in all and by month, and its outages. Months begin in UTC.

    .PARAMETER Name
    Only these VMs.

    .PARAMETER After
    Only from this time on.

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
            # Coordinators up to version 0.4.0 refuse the option, and never report omitted outages.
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
    Disarms the cluster: it fences, starts and moves nothing by itself.

    .PARAMETER For
    When it is armed again by itself. Default: never.

    .PARAMETER Reason
    Why, for the history.

    .EXAMPLE
    Disable-DroverFailover -For 0:30 -Reason 'new switch'
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [ValidateNotNullOrEmpty()] [object] $For,
        [string] $Reason
    )

    $request = if ($null -ne $For) { @{ length = Resolve-Duration -Caller $PSCmdlet -Value $For } } else { @{} }
    Invoke-Change -Caller $PSCmdlet -Target 'the cluster' -Action 'disarm' -Method 'Disarm' -Request $request -Reason $Reason
}

function Enable-DroverFailover {
    <#
    .SYNOPSIS
    Arms the cluster again.

    .PARAMETER Reason
    Why, for the history.

    .EXAMPLE
    Enable-DroverFailover
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [string] $Reason
    )

    Invoke-Change -Caller $PSCmdlet -Target 'the cluster' -Action 'arm' -Method 'Arm' -Request @{} -Reason $Reason
}

function Optimize-DroverCluster {
    <#
    .SYNOPSIS
    Balances the hosts with a few live migrations.

    .PARAMETER Wait
    Waits for the end and shows progress. It is an error if the operation does not complete.

    .PARAMETER Reason
    Why, for the history.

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
    Evacuates nodes: moves as many of their VMs away as fit elsewhere, without pausing them.

    .PARAMETER Name
    The nodes, also from the pipeline.

    .PARAMETER Wait
    Waits for the end and shows progress. It is an error if the operation does not complete.

    .PARAMETER Reason
    Why, for the history.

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
    Lets quarantined nodes take VMs again.

    .PARAMETER Name
    The nodes, also from the pipeline.

    .PARAMETER Reason
    Why, for the history.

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
    The nodes, also from the pipeline.

    .PARAMETER Reason
    Why, for the history.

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
    The operations, also from the pipeline.

    .PARAMETER Reason
    Why, for the history.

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
    Shows the current or last maintenance run.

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
    Has the cluster update one host after the other. What is left out is taken from the settings maintenance.*.

    .PARAMETER Node
    The hosts, in this order. By default, all that are up.

    .PARAMETER At
    When to begin: a DateTime, or text such as 2am or 'sat 02:00', which means the next one. By default, now.

    .PARAMETER Until
    No host is begun after this time, such as 06:00, or 4h after the start.

    .PARAMETER LeaveOthers
    Reboots a host under VMs that are only watched, or are not in the cluster.

    .PARAMETER Immovable
    What happens to VMs that cannot leave. Fail fails the host, and Run lets them run on. Save and ShutDown stop them
    for the reboot.

    .PARAMETER MaxFailures
    Goes on until more hosts than this have failed.

    .PARAMETER Limit
    The longest time for an update, for a drain and for each wait.

    .PARAMETER Reason
    Why, for the history.

    .EXAMPLE
    Start-DroverMaintenance -At '2027-01-09 02:00' -Until '2027-01-09 06:00'
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [string[]] $Node = @(),
        [ValidateNotNullOrEmpty()] [object] $At,
        [ValidateNotNullOrEmpty()] [object] $Until,
        [switch] $LeaveOthers,
        [ValidateSet('Fail', 'Run', 'Save', 'ShutDown')] [string] $Immovable,
        [ValidateRange(0, 1000)] [int] $MaxFailures = 0,
        [ValidateNotNullOrEmpty()] [object] $Limit,
        [string] $Reason
    )

    $request = @{ nodes = $Node; maxFailures = $MaxFailures }
    if ($null -ne $At) { $request.at = Resolve-Time -Caller $PSCmdlet -Value $At -Kind 'Future' }
    if ($null -ne $Until) { $request.until = Resolve-Time -Caller $PSCmdlet -Value $Until -Kind 'Future' -After $request.at }
    if ($LeaveOthers) { $request.leaveOthers = $true }
    if ($Immovable) { $request.immovable = $Immovable }
    if ($PSBoundParameters.ContainsKey('Limit')) { $request.limit = Resolve-Duration -Caller $PSCmdlet -Value $Limit }
    Invoke-Change -Caller $PSCmdlet -Target 'a maintenance run' -Action 'start' -Method 'StartMaintenance' -Request $request -Reason $Reason
}

function Clear-DroverMissedUpdate {
    <#
    .SYNOPSIS
    Stops reporting missed updates as problems, for example after you have updated a host yourself.

    .PARAMETER Node
    The hosts. By default, all.

    .PARAMETER Reason
    Why, for the history.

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
    Has the cluster go on with a maintenance run that is paused or has stopped.

    .PARAMETER Reason
    Why, for the history.

    .EXAMPLE
    Resume-DroverMaintenance
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [string] $Reason
    )

    Invoke-Change -Caller $PSCmdlet -Target 'the maintenance run' -Action 'resume' -Method 'ResumeMaintenance' -Request @{} -Reason $Reason
}

function Suspend-DroverMaintenance {
    <#
    .SYNOPSIS
    Makes the maintenance run stop once its current host is back.

    .PARAMETER Reason
    Why, for the history.

    .EXAMPLE
    Suspend-DroverMaintenance
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [string] $Reason
    )

    Invoke-Change -Caller $PSCmdlet -Target 'the maintenance run' -Action 'pause' -Method 'PauseMaintenance' -Request @{} -Reason $Reason
}

function Stop-DroverMaintenance {
    <#
    .SYNOPSIS
    Ends the maintenance run. Its host returns to service, unless a command has begun there.

    .PARAMETER Reason
    Why, for the history.

    .EXAMPLE
    Stop-DroverMaintenance
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [string] $Reason
    )

    Invoke-Change -Caller $PSCmdlet -Target 'the maintenance run' -Action 'cancel' -Method 'CancelMaintenance' -Request @{} -Reason $Reason
}
