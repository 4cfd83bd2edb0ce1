# The commands that change something. -WhatIf is a dry run, which the cluster checks like the real request.

function Suspend-DroverNode {
    <#
    .SYNOPSIS
    Puts hosts into maintenance mode (Paused), and migrates their VMs to other hosts.

    .DESCRIPTION
    With -WhatIf, lists the planned migrations without starting them.

    .PARAMETER Name
    The names of the nodes. Accepts pipeline input.

    .PARAMETER Drain
    Required, because Drover always drains a node when pausing it.

    .PARAMETER TargetNode
    The destination host for all VMs. Default: the best host for each VM.

    .PARAMETER ForceDrain
    Shuts down VMs that cannot be live migrated, and starts them on another host.

    .PARAMETER PreferPlannedFailover
    Applies -Immovable only to the VMs that cannot leave by a planned failover.

    .PARAMETER LeaveOthers
    Treats the host as drained even if monitor-only or unclustered VMs are still running on it.

    .PARAMETER Immovable
    What to do with VMs that cannot be migrated. With Fail, the default, the drain fails. Run leaves the VMs running.
    Save and ShutDown stop the VMs until the node is resumed.

    .PARAMETER Deadline
    Stops trying to move the remaining VMs after this time, such as 00:10:00. By default, there is no limit.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .PARAMETER Wait
    Shows progress until the operation ends. Reports an error if the operation does not complete.

    .EXAMPLE
    Suspend-DroverNode hv1 -Drain -Wait -Reason patching
    #>
    [CmdletBinding(SupportsShouldProcess)]
    [OutputType('Drover.Operation')]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [switch] $Drain,
        [string] $TargetNode,
        [switch] $ForceDrain,
        [string] $Reason,
        [switch] $Wait,
        [switch] $LeaveOthers,
        [switch] $PreferPlannedFailover,
        [ValidateSet('Fail', 'Run', 'Save', 'ShutDown')] [string] $Immovable = 'Fail',
        [ValidateNotNullOrEmpty()] [object] $Deadline
    )

    begin {
        if (-not $Drain -and -not $ForceDrain) {
            $text = 'Drover always drains a node when pausing it. Add -Drain.'
            $PSCmdlet.ThrowTerminatingError((New-Failure -Message $text -Kind 'Usage'))
        }
    }
    process {
        foreach ($each in $Name) {
            $request = @{ node = $each; target = $TargetNode; force = $ForceDrain.IsPresent }
            if ($LeaveOthers) { $request.leaveOthers = $LeaveOthers.IsPresent }
            if ($PreferPlannedFailover) { $request.preferPlannedFailover = $PreferPlannedFailover.IsPresent }
            if ($Immovable -ne 'Fail') { $request.immovable = $Immovable }
            if ($PSBoundParameters.ContainsKey('Deadline')) { $request.deadline = Resolve-Duration -Caller $PSCmdlet -Value $Deadline }
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'drain' -Method 'DrainNode' -Request $request -Reason $Reason -Wait $Wait
        }
    }
}

function Resume-DroverNode {
    <#
    .SYNOPSIS
    Ends the maintenance mode of hosts, so that they can run VMs again.

    .DESCRIPTION
    With -WhatIf, lists the planned migrations without starting them.

    .PARAMETER Name
    The names of the nodes. Accepts pipeline input.

    .PARAMETER Failback
    Whether the VMs that were drained move back: Immediate, NoFailback, or Policy for each VM's own setting.
    By default, the cluster decides.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .PARAMETER Wait
    Shows progress until the operation ends. Reports an error if the operation does not complete.

    .EXAMPLE
    Resume-DroverNode hv1 -Failback Immediate -Wait
    #>
    [CmdletBinding(SupportsShouldProcess)]
    [OutputType('Drover.Operation')]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [Parameter(Position = 1)] [ValidateSet('Immediate', 'NoFailback', 'Policy')] [string] $Failback,
        [string] $Reason,
        [switch] $Wait
    )

    process {
        foreach ($each in $Name) {
            $request = @{ node = $each }
            if ($Failback) {
                $request.failback = @{ Immediate = 'Immediate'; NoFailback = 'None'; Policy = 'Policy' }[$Failback]
            }
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'resume' -Method 'ResumeNode' -Request $request -Reason $Reason -Wait $Wait
        }
    }
}

function Move-DroverVM {
    <#
    .SYNOPSIS
    Migrates VMs to another host.

    .DESCRIPTION
    With -WhatIf, lists the planned migrations without starting them.

    .PARAMETER Name
    The names of the VMs. Accepts pipeline input.

    .PARAMETER Node
    The destination host. Default: the best available host.

    .PARAMETER MigrationType
    Live (the default), Quick to save and restore the VM, or Restart to shut it down and start it.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .PARAMETER NoWait
    Returns the operation immediately instead of waiting for it to finish.

    .EXAMPLE
    Get-DroverVM sql* | Move-DroverVM -Node hv2
    #>
    [CmdletBinding(SupportsShouldProcess)]
    [OutputType('Drover.Operation')]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [Parameter(Position = 1)] [Alias('DestinationHost')] [string] $Node,
        [ValidateSet('Live', 'Quick', 'Restart')] [string] $MigrationType = 'Live',
        [string] $Reason,
        [switch] $NoWait
    )

    begin {
        $changes = [System.Collections.Generic.List[hashtable]]::new()
    }
    process {
        foreach ($each in $Name) {
            $kind = @{ Live = 'Live'; Quick = 'Quick'; Restart = 'Restart' }[$MigrationType]
            $request = @{ vm = $each; target = $Node; kind = $kind }
            $changes.Add(@{ Target = $each; Request = $request })
        }
    }
    end {
        Invoke-VMChange -Caller $PSCmdlet -Changes $changes -Action 'move' -Method 'MigrateVm' -Reason $Reason -Wait (-not $NoWait)
    }
}

function Select-DroverVMCopy {
    <#
    .SYNOPSIS
    Resolves a conflicting copy: selects the original VM, or the restored copy or replica that runs in its place. The
    other copy is not turned off.

    .PARAMETER Name
    The VM.

    .PARAMETER Node
    The host of the copy to keep.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Select-DroverVMCopy sql1 -Node hv2
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Mandatory, Position = 0)] [string] $Name,
        [Parameter(Mandatory, Position = 1)] [string] $Node,
        [string] $Reason
    )

    Invoke-Change -Caller $PSCmdlet -Target $Name -Action "keep the copy on $Node" -Method 'KeepVm' -Request @{ vm = $Name; node = $Node } -Reason $Reason
}

function Start-DroverVM {
    <#
    .SYNOPSIS
    Starts VMs. The cluster then keeps them running.

    .PARAMETER Name
    The names of the VMs. Accepts pipeline input.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .PARAMETER NoWait
    Returns the operation immediately instead of waiting for it to finish.

    .EXAMPLE
    Get-DroverVM | Where-Object State -eq Off | Start-DroverVM
    #>
    [CmdletBinding(SupportsShouldProcess)]
    [OutputType('Drover.Operation')]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [string] $Reason,
        [switch] $NoWait
    )

    begin {
        $changes = [System.Collections.Generic.List[hashtable]]::new()
    }
    process {
        foreach ($each in $Name) {
            $request = @{ vm = $each }
            $changes.Add(@{ Target = $each; Request = $request })
        }
    }
    end {
        Invoke-VMChange -Caller $PSCmdlet -Changes $changes -Action 'start' -Method 'StartVm' -Reason $Reason -Wait (-not $NoWait)
    }
}

function Restart-DroverVM {
    <#
    .SYNOPSIS
    Shuts running VMs down and starts them again. The cluster finishes a restart even if this command is interrupted.

    .PARAMETER Name
    The names of the VMs. Accepts pipeline input.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .PARAMETER NoWait
    Returns the operation immediately instead of waiting for it to finish.

    .EXAMPLE
    Restart-DroverVM web1
    #>
    [CmdletBinding(SupportsShouldProcess)]
    [OutputType('Drover.Operation')]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [string] $Reason,
        [switch] $NoWait
    )

    begin {
        $changes = [System.Collections.Generic.List[hashtable]]::new()
    }
    process {
        foreach ($each in $Name) {
            $changes.Add(@{ Target = $each; Request = @{ vm = $each } })
        }
    }
    end {
        Invoke-VMChange -Caller $PSCmdlet -Changes $changes -Action 'restart' -Method 'RestartVm' -Reason $Reason -Wait (-not $NoWait)
    }
}

function Stop-DroverVM {
    <#
    .SYNOPSIS
    Shuts down VMs. The cluster does not restart them.

    .PARAMETER Name
    The names of the VMs. Accepts pipeline input.

    .PARAMETER TurnOff
    Turns the VM off immediately, without a guest shutdown.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .PARAMETER NoWait
    Returns the operation immediately instead of waiting for it to finish.

    .EXAMPLE
    Stop-DroverVM test1 -TurnOff
    #>
    [CmdletBinding(SupportsShouldProcess)]
    [OutputType('Drover.Operation')]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [switch] $TurnOff,
        [string] $Reason,
        [switch] $NoWait
    )

    begin {
        $changes = [System.Collections.Generic.List[hashtable]]::new()
    }
    process {
        foreach ($each in $Name) {
            $request = @{ vm = $each; turnOff = $TurnOff.IsPresent }
            $changes.Add(@{ Target = $each; Request = $request })
        }
    }
    end {
        Invoke-VMChange -Caller $PSCmdlet -Changes $changes -Action 'stop' -Method 'StopVm' -Reason $Reason -Wait (-not $NoWait)
    }
}
