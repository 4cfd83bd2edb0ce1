# The commands for settings, rules, racks and the backup.

# The cluster takes each value as it would be typed after "drover config set".
function ConvertTo-SettingText {
    param([hashtable] $Setting)

    $texts = @{}
    foreach ($name in $Setting.Keys) {
        $texts[$name] = @($Setting[$name] | ForEach-Object { "$_" }) -join ','
    }
    $texts
}

function Get-DroverSetting {
    <#
    .SYNOPSIS
    Lists the settings of the cluster or of a VM, with their descriptions.

    .PARAMETER Name
    Names, with or without wildcards. Default: all.

    .PARAMETER VM
    Lists this VM's settings instead of the cluster's.

    .EXAMPLE
    Get-DroverSetting lease.*
    #>
    [CmdletBinding()]
    [OutputType('Drover.Setting')]
    param(
        [Parameter(Position = 0)] [SupportsWildcards()] [string[]] $Name = '*',
        [string] $VM
    )

    $config = Invoke-Query -Caller $PSCmdlet -Method 'GetConfig'
    $settings = $config.settings
    if ($VM) {
        $settings = $config.vmSettings
        $values = (Invoke-Query -Caller $PSCmdlet -Method 'ExplainVm' -Request @{ vm = $VM }).settings
        foreach ($setting in $settings) {
            $setting.value = ($values | Where-Object { $_.key -eq $setting.name }).value
        }
    }
    Select-Named -Item $settings -Pattern $Name -Type 'Setting' -Caller $PSCmdlet
}

function Set-DroverCluster {
    <#
    .SYNOPSIS
    Changes cluster-wide settings. If one value is rejected, no setting is changed.

    .PARAMETER Setting
    A hashtable of setting names and new values. An empty value restores the default.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Set-DroverCluster @{ 'placement.spareHosts' = 1 }
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Mandatory, Position = 0)] [hashtable] $Setting,
        [string] $Reason
    )

    Invoke-Change -Caller $PSCmdlet -Target 'the cluster' -Action 'change' -Method 'SetConfig' -Request @{ values = ConvertTo-SettingText -Setting $Setting } -Reason $Reason
}

function Get-DroverRule {
    <#
    .SYNOPSIS
    Lists the affinity and anti-affinity rules, and whether each is currently satisfied.

    .EXAMPLE
    Get-DroverRule | Where-Object Holds -eq $false
    #>
    [CmdletBinding()]
    [OutputType('Drover.Rule')]
    param()

    foreach ($each in (Invoke-Query -Caller $PSCmdlet -Method 'GetConfig').rules) {
        ConvertTo-DroverObject -Message $each.rule, $each -Type 'Rule'
    }
}

function Add-DroverRule {
    <#
    .SYNOPSIS
    Adds a rule, or replaces the rule with that name.

    .PARAMETER Name
    The name of the rule.

    .PARAMETER Kind
    Together for an affinity rule, or Separate for an anti-affinity rule.

    .PARAMETER VM
    The VMs, at least two.

    .PARAMETER By
    The fault domain that the rule applies to: Host, Rack or Site. Default: Host.

    .PARAMETER Enforced
    Makes the rule mandatory. VMs are migrated to satisfy the rule, and a VM stays off if starting it would violate the
    rule.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Add-DroverRule controllers Separate dc1, dc2 -Enforced
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Mandatory, Position = 0)] [string] $Name,
        [Parameter(Mandatory, Position = 1)] [ValidateSet('Separate', 'Together')] [string] $Kind,
        [Parameter(Mandatory, Position = 2)] [string[]] $VM,
        [ValidateSet('Host', 'Rack', 'Site')] [string] $By,
        [switch] $Enforced,
        [string] $Reason
    )

    $rule = @{ name = $Name; kind = @{ Separate = 'Separate'; Together = 'Together' }[$Kind]; vms = $VM; enforced = $Enforced.IsPresent }
    if ($By) { $rule.scope = @{ Host = 'Host'; Rack = 'Rack'; Site = 'Site' }[$By] }
    Invoke-Change -Caller $PSCmdlet -Target $Name -Action 'add the rule' -Method 'AddRule' -Request @{ rule = $rule } -Reason $Reason
}

function Remove-DroverRule {
    <#
    .SYNOPSIS
    Removes rules. Their VMs stay where they are.

    .PARAMETER Name
    The names of the rules. Accepts pipeline input.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Remove-DroverRule controllers
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [string] $Reason
    )

    process {
        foreach ($each in $Name) {
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'remove the rule' -Method 'RemoveRule' -Request @{ name = $each } -Reason $Reason
        }
    }
}

function Get-DroverRack {
    <#
    .SYNOPSIS
    Lists the racks.

    .EXAMPLE
    Get-DroverRack
    #>
    [CmdletBinding()]
    [OutputType('Drover.Rack')]
    param()

    foreach ($each in (Invoke-Query -Caller $PSCmdlet -Method 'GetConfig').racks) {
        ConvertTo-DroverObject -Message $each -Type 'Rack'
    }
}

function Set-DroverRack {
    <#
    .SYNOPSIS
    Adds a rack, or replaces the rack with that name. The nodes are removed from their previous racks.

    .PARAMETER Name
    The name of the rack.

    .PARAMETER Node
    The nodes in the rack.

    .PARAMETER Site
    The site that contains the rack. By default, the rack counts as a separate site.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Set-DroverRack r1 hv1, hv2 -Site north
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Mandatory, Position = 0)] [string] $Name,
        [Parameter(Mandatory, Position = 1)] [string[]] $Node,
        [string] $Site,
        [string] $Reason
    )

    Invoke-Change -Caller $PSCmdlet -Target $Name -Action 'set the rack' -Method 'SetRack' -Request @{ rack = @{ name = $Name; nodes = $Node; site = $Site } } -Reason $Reason
}

function Remove-DroverRack {
    <#
    .SYNOPSIS
    Removes racks. Their nodes stay in the cluster.

    .PARAMETER Name
    The names of the racks. Accepts pipeline input.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .EXAMPLE
    Remove-DroverRack r1
    #>
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [string] $Reason
    )

    process {
        foreach ($each in $Name) {
            Invoke-Change -Caller $PSCmdlet -Target $each -Action 'remove the rack' -Method 'RemoveRack' -Request @{ name = $each } -Reason $Reason
        }
    }
}

function Backup-DroverCluster {
    <#
    .SYNOPSIS
    Backs up the cluster database (the list of VMs, rules, racks and settings) to a file for 'drover restore'.

    .PARAMETER Path
    The file to create. An existing file is never overwritten.

    .EXAMPLE
    Backup-DroverCluster prod.backup
    #>
    [CmdletBinding()]
    [OutputType('System.IO.FileInfo')]
    param(
        [Parameter(Mandatory, Position = 0)] [string] $Path
    )

    $file = $PSCmdlet.GetUnresolvedProviderPathFromPSPath($Path)
    if (Test-Path -LiteralPath $file) {
        $PSCmdlet.ThrowTerminatingError((New-Failure -Message "$file exists. Specify a new file." -Kind 'Usage'))
    }
    [System.IO.File]::WriteAllText($file, (Invoke-Query -Caller $PSCmdlet -Method 'GetBackup').text)
    Get-Item -LiteralPath $file
}
