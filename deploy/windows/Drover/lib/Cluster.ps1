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
        [datetime] $Before
    )

    $request = if ($Before) { @{ until = $Before.ToUniversalTime().ToString('o') } } else { @{} }
    foreach ($incident in (Invoke-Query -Caller $PSCmdlet -Method 'GetIncident' -Request $request).incident) {
        ConvertTo-DroverObject -Message $incident -Type 'Incident'
    }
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
        [timespan] $For,
        [string] $Reason
    )

    $request = if ($For) { @{ length = $For.TotalSeconds } } else { @{} }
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
    Shows the current or last run of 'drover maintenance run'.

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
    Ends the maintenance run. A drain or a command that has begun goes on, and its host stays drained.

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
