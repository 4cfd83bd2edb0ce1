# The commands that find VMs, put them into the cluster, change them and take them out.

function Find-DroverVM {
    <#
    .SYNOPSIS
    Lists every VM that the hosts have, clustered or not, with the best care that it can get.

    .PARAMETER Name
    Names, with or without wildcards. Default: all.

    .PARAMETER Node
    Only the VMs on this node.

    .EXAMPLE
    Find-DroverVM | Where-Object Clustered -eq $false
    #>
    [CmdletBinding()]
    [OutputType('Drover.HostVM')]
    param(
        [Parameter(Position = 0)] [SupportsWildcards()] [string[]] $Name = '*',
        [string] $Node
    )

    $answer = Invoke-Query -Caller $PSCmdlet -Method 'DiscoverVms' -Request @{ node = $Node }
    foreach ($silent in $answer.silentNodes) {
        Write-Warning -Message (ConvertTo-Harmless -Text "The VMs of $($silent.key) are missing: $($silent.value)")
    }
    Select-Named -Item @($answer.vms) -Pattern $Name -Type 'HostVM' -Caller $PSCmdlet
}

function Add-DroverVM {
    <#
    .SYNOPSIS
    Makes VMs clustered. A guest that runs is neither paused nor restarted.

    .PARAMETER Name
    The VMs, also from the pipeline: of Get-VM, Get-DroverVM or Find-DroverVM.

    .PARAMETER Node
    The node that has the VM. By default, all are asked.

    .PARAMETER HypervisorId
    The VM's GUID, which chooses among several of one name.

    .PARAMETER Care
    How much the cluster does for it. Default: the most that it can have.

    .PARAMETER TakeOver
    Takes a role out of its Windows failover cluster. The guest runs on.

    .PARAMETER Reason
    Why, for the history.

    .EXAMPLE
    Get-VM -ComputerName hv1, hv2 | Add-DroverVM
    #>
    [CmdletBinding(SupportsShouldProcess)]
    [OutputType('Drover.VM')]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ComputerName')] [string] $Node,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('VMId')] [string] $HypervisorId,
        [ValidateSet('Watched', 'Moved', 'Protected')] [string] $Care,
        [switch] $TakeOver,
        [string] $Reason
    )

    process {
        foreach ($each in $Name) {
            $request = @{ spec = @{ name = $each; hypervisorId = $HypervisorId }; node = $Node; takeOver = $TakeOver.IsPresent }
            if ($Care) { $request.spec.care = @{ Watched = 'Watched'; Moved = 'Moved'; Protected = 'Protected' }[$Care] }
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'add' -Method 'AddVm' -Request $request -Reason $Reason
        }
    }
}

function Set-DroverVM {
    <#
    .SYNOPSIS
    Changes the settings of VMs.

    .PARAMETER Name
    The VMs, also from the pipeline: of Get-VM, Get-DroverVM or Find-DroverVM.

    .PARAMETER Setting
    The new values by name, as Get-DroverSetting -VM lists them. An empty one stands for the default.

    .PARAMETER Reason
    Why, for the history.

    .EXAMPLE
    Get-VM sql* | Set-DroverVM -Setting @{ priority = 'high'; startAfter = 'dc1', 'dc2' }
    #>
    [CmdletBinding(SupportsShouldProcess)]
    [OutputType('Drover.VM')]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [Parameter(Mandatory, Position = 1)] [hashtable] $Setting,
        [string] $Reason
    )

    process {
        foreach ($each in $Name) {
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'change' -Method 'SetVm' -Request @{ vm = $each; values = ConvertTo-SettingText -Setting $Setting } -Reason $Reason
        }
    }
}

function Remove-DroverVM {
    <#
    .SYNOPSIS
    Takes VMs out of the cluster, and leaves the guests as they are.

    .PARAMETER Name
    The VMs, also from the pipeline: of Get-VM, Get-DroverVM or Find-DroverVM.

    .PARAMETER Reason
    Why, for the history.

    .EXAMPLE
    Remove-DroverVM test1
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [string] $Reason
    )

    process {
        foreach ($each in $Name) {
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'remove from the cluster' -Method 'RemoveVm' -Request @{ vm = $each } -Reason $Reason
        }
    }
}
