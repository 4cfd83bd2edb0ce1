# The commands that find VMs, put them into the cluster, change them and take them out.

function Find-DroverVM {
    <#
    .SYNOPSIS
    Lists all VMs on the hosts, including unclustered VMs, with the highest protection level that each supports.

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
        Write-Warning -Message (ConvertTo-Harmless -Text "The VMs of $($silent.key) are not listed: $($silent.value)")
    }
    Select-Named -Item @($answer.vms) -Pattern $Name -Type 'HostVM' -Caller $PSCmdlet
}

function Add-DroverVM {
    <#
    .SYNOPSIS
    Adds VMs to the cluster. A running VM is neither paused nor restarted.

    .PARAMETER Name
    The names of the VMs. Accepts pipeline input from Get-VM, Get-DroverVM or Find-DroverVM.

    .PARAMETER Node
    The host that the VM is on. By default, all hosts are searched.

    .PARAMETER HypervisorId
    The VM's GUID. Use it when several VMs have the same name.

    .PARAMETER Protection
    The protection level: MonitorOnly, MigrationOnly or HighlyAvailable. Default: the highest level that the VM supports.

    .PARAMETER TakeOver
    Adopts a role from a Windows failover cluster. The VM keeps running.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Get-VM -ComputerName hv1, hv2 | Add-DroverVM
    #>
    [CmdletBinding(SupportsShouldProcess)]
    [OutputType('Drover.VM')]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ComputerName')] [string] $Node,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('VMId')] [string] $HypervisorId,
        [Alias('Care')] [ValidateSet('MonitorOnly', 'MigrationOnly', 'HighlyAvailable', 'Watched', 'Moved', 'Protected')] [string] $Protection,
        [switch] $TakeOver,
        [string] $Reason
    )

    begin {
        $changes = [System.Collections.Generic.List[hashtable]]::new()
    }
    process {
        foreach ($each in $Name) {
            $request = @{ spec = @{ name = $each; hypervisorId = $HypervisorId }; node = $Node; takeOver = $TakeOver.IsPresent }
            $levels = @{
                MonitorOnly = 'Watched'; MigrationOnly = 'Moved'; HighlyAvailable = 'Protected'
                Watched = 'Watched'; Moved = 'Moved'; Protected = 'Protected'
            }
            if ($Protection) { $request.spec.care = $levels[$Protection] }
            $changes.Add(@{ Target = $each; Request = $request })
        }
    }
    end {
        Invoke-VMChange -Caller $PSCmdlet -Changes $changes -Action 'add' -Method 'AddVm' -Reason $Reason
    }
}

function Set-DroverVM {
    <#
    .SYNOPSIS
    Changes the settings of VMs.

    .PARAMETER Name
    The names of the VMs. Accepts pipeline input from Get-VM, Get-DroverVM or Find-DroverVM.

    .PARAMETER Setting
    A hashtable of setting names and new values. Get-DroverSetting -VM lists the names. An empty value restores the
    default.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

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

    begin {
        $changes = [System.Collections.Generic.List[hashtable]]::new()
    }
    process {
        foreach ($each in $Name) {
            $changes.Add(@{ Target = $each; Request = @{ vm = $each; values = ConvertTo-SettingText -Setting $Setting } })
        }
    }
    end {
        Invoke-VMChange -Caller $PSCmdlet -Changes $changes -Action 'change' -Method 'SetVm' -Reason $Reason
    }
}

function Remove-DroverVM {
    <#
    .SYNOPSIS
    Removes VMs from the cluster. The VMs are not stopped or deleted.

    .PARAMETER Name
    The names of the VMs. Accepts pipeline input from Get-VM, Get-DroverVM or Find-DroverVM.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Remove-DroverVM test1
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [string] $Reason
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
        Invoke-VMChange -Caller $PSCmdlet -Changes $changes -Action 'remove from the cluster' -Method 'RemoveVm' -Reason $Reason
    }
}
