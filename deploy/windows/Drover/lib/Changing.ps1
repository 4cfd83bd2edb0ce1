# The commands that change something. -WhatIf is a dry run, which the cluster checks like the real request.

function Suspend-DroverNode {
    <#
    .SYNOPSIS
    Pauses nodes and moves their VMs away.

    .DESCRIPTION
    With -WhatIf, the cluster plans the moves, and they are listed.

    .PARAMETER Name
    The nodes, also from the pipeline.

    .PARAMETER Drain
    Required, because Drover always empties a node that it pauses.

    .PARAMETER TargetNode
    Where all VMs go. By default, the cluster chooses.

    .PARAMETER ForceDrain
    Stops and restarts the VMs that cannot migrate live.

    .PARAMETER LeaveOthers
    Counts the node as drained although VMs that are only watched, or are not clustered, still run on it.

    .PARAMETER Immovable
    What happens to VMs that cannot leave. Fail, the default, fails the drain, and Run lets them run on. Save and
    ShutDown stop them until the node is resumed.

    .PARAMETER Deadline
    Gives up on the remaining VMs after this time, such as 00:10:00. By default, there is no limit.

    .PARAMETER Reason
    Why, for the history.

    .PARAMETER Wait
    Waits for the end and shows progress. It is an error if the operation does not complete.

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
        [ValidateSet('Fail', 'Run', 'Save', 'ShutDown')] [string] $Immovable = 'Fail',
        [ValidateNotNullOrEmpty()] [object] $Deadline
    )

    begin {
        if (-not $Drain -and -not $ForceDrain) {
            $text = 'Drover always moves the VMs off a node that it pauses. Add -Drain.'
            $PSCmdlet.ThrowTerminatingError((New-Failure -Message $text -Kind 'Usage'))
        }
    }
    process {
        foreach ($each in $Name) {
            $request = @{ node = $each; target = $TargetNode; force = $ForceDrain.IsPresent }
            if ($LeaveOthers) { $request.leaveOthers = $LeaveOthers.IsPresent }
            if ($Immovable -ne 'Fail') { $request.immovable = $Immovable }
            if ($PSBoundParameters.ContainsKey('Deadline')) { $request.deadline = Resolve-Duration -Caller $PSCmdlet -Value $Deadline }
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'drain' -Method 'DrainNode' -Request $request -Reason $Reason -Wait $Wait
        }
    }
}

function Resume-DroverNode {
    <#
    .SYNOPSIS
    Returns paused nodes to service.

    .DESCRIPTION
    With -WhatIf, the cluster plans the moves, and they are listed.

    .PARAMETER Name
    The nodes, also from the pipeline.

    .PARAMETER Failback
    Whether the VMs that were drained come back: Immediate, NoFailback, or Policy for each VM's own setting.
    By default, the cluster decides.

    .PARAMETER Reason
    Why, for the history.

    .PARAMETER Wait
    Waits for the end and shows progress. It is an error if the operation does not complete.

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
    Moves VMs to another node.

    .DESCRIPTION
    With -WhatIf, the cluster plans the moves, and they are listed.

    .PARAMETER Name
    The VMs, also from the pipeline.

    .PARAMETER Node
    The target. By default, the cluster chooses.

    .PARAMETER MigrationType
    Live (the default), Quick to save and restore the VM, or Restart to shut it down and start it.

    .PARAMETER Reason
    Why, for the history.

    .PARAMETER NoWait
    Returns the operation at once instead of waiting for its end.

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

    process {
        foreach ($each in $Name) {
            $kind = @{ Live = 'Live'; Quick = 'Quick'; Restart = 'Restart' }[$MigrationType]
            $request = @{ vm = $each; target = $Node; kind = $kind }
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'move' -Method 'MigrateVm' -Request $request -Reason $Reason -Wait (-not $NoWait)
        }
    }
}

function Select-DroverVMCopy {
    <#
    .SYNOPSIS
    Chooses between a VM and a restored copy or replica that has taken its place. The other copy is not turned off.

    .PARAMETER Name
    The VM.

    .PARAMETER Node
    The host of the copy to keep.

    .PARAMETER Reason
    Why, for the history.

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
    Starts VMs, and has the cluster keep them running.

    .PARAMETER Name
    The VMs, also from the pipeline.

    .PARAMETER Reason
    Why, for the history.

    .PARAMETER NoWait
    Returns the operation at once instead of waiting for its end.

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

    process {
        foreach ($each in $Name) {
            $request = @{ vm = $each }
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'start' -Method 'StartVm' -Request $request -Reason $Reason -Wait (-not $NoWait)
        }
    }
}

function Restart-DroverVM {
    <#
    .SYNOPSIS
    Shuts running VMs down and starts them again. The cluster finishes a restart even if this command is interrupted.

    .PARAMETER Name
    The VMs, also from the pipeline.

    .PARAMETER Reason
    Why, for the history.

    .PARAMETER NoWait
    Returns the operation at once instead of waiting for its end.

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

    process {
        foreach ($each in $Name) {
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'restart' -Method 'RestartVm' -Request @{ vm = $each } -Reason $Reason -Wait (-not $NoWait)
        }
    }
}

function Stop-DroverVM {
    <#
    .SYNOPSIS
    Shuts VMs down, and has the cluster leave them off.

    .PARAMETER Name
    The VMs, also from the pipeline.

    .PARAMETER TurnOff
    Cuts the power instead of asking the guest.

    .PARAMETER Reason
    Why, for the history.

    .PARAMETER NoWait
    Returns the operation at once instead of waiting for its end.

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

    process {
        foreach ($each in $Name) {
            $request = @{ vm = $each; turnOff = $TurnOff.IsPresent }
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'stop' -Method 'StopVm' -Request $request -Reason $Reason -Wait (-not $NoWait)
        }
    }
}
