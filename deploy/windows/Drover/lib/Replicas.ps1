# The commands for Hyper-V Replica.

function ConvertTo-Replica {
    param([object] $Message)

    [pscustomobject] @{
        PSTypeName  = 'Drover.Replica'
        Name        = $Message.vm
        Possible    = -not $Message.obstacles
        Source      = $Message.source
        Target      = $Message.target
        Memory      = $Message.memory
        CopyAge     = $(if ($null -ne $Message.copyAge) { [timespan]::FromSeconds([double] $Message.copyAge) })
        SafeUntil   = $(if ($Message.safeUntil) { ([datetime] $Message.safeUntil).ToLocalTime() })
        StartAction = $Message.startAction
        LastTest    = $(if ($Message.lastTest) { ConvertTo-DroverObject -Message $Message.lastTest -Type 'ReplicaTest' })
        Obstacles   = @($Message.obstacles | ForEach-Object { ConvertTo-Harmless -Text "$($_.why). $(ConvertTo-RemedyText -Steps $_.remedySteps -Text $_.remedy)" })
        Warnings    = @($Message.warnings | ForEach-Object { ConvertTo-Harmless -Text $_ })
    }
}

# Gives each obstacle and warning once, with all the VMs that it is about.
function Write-ReplicaWarning {
    param([object[]] $Replica)

    $vmsByText = [ordered] @{}
    foreach ($each in $Replica) {
        foreach ($text in (@($each.Obstacles | ForEach-Object { "left out: $_" }) + $each.Warnings)) {
            $vmsByText[$text] += @($each.Name)
        }
    }
    foreach ($text in $vmsByText.Keys) {
        Write-Warning -Message "$($vmsByText[$text] -join ', '): $text"
    }
}

# Previews a request, and then sends it for the VMs that the preview found possible. Describe words one of them.
function Invoke-ReplicaChange {
    param(
        [System.Management.Automation.PSCmdlet] $Caller,
        [string] $Action,
        [string] $Method,
        [hashtable] $Request,
        [scriptblock] $Describe,
        [string] $Reason,
        [bool] $Wait
    )

    if (-not $Request.vms -and -not $Request.node) {
        return
    }
    $context = @{ actor = [Environment]::UserName; reason = $Reason; dryRun = $true }
    $answer = Invoke-Method -Method $Method -Request ($Request + @{ context = $context })
    $preview = @($answer.replicas | ForEach-Object { ConvertTo-Replica -Message $_ })
    Write-ReplicaWarning -Replica $preview
    $possible = @($preview | Where-Object { $_.Possible })
    if ($possible -and $Caller.ShouldProcess((@($possible | ForEach-Object -Process $Describe) -join '; '), $Action)) {
        $context.dryRun = $false
        $answer = Invoke-Method -Method $Method -Request @{ context = $context; vms = @($possible.Name) }
        Write-Operation -Operation $answer.operation -Wait $Wait
    } elseif ($WhatIfPreference) {
        return $preview
    } elseif ($possible) {
        return
    }
    # A host's VMs that have no replica are no failure, unless it has no others.
    $leftOut = @($preview | Where-Object { -not $_.Possible -and ($_.Target -or $Request.vms -or -not $possible) })
    if ($leftOut) {
        $lines = $leftOut | ForEach-Object { "$($_.Name) was left out: $($_.Obstacles[0])" }
        throw (New-Failure -Message ($lines -join "`n") -Kind 'Refused')
    }
}

function Get-DroverReplica {
    <#
    .SYNOPSIS
    Lists the replicated VMs that are not highly available, and whether each could be recovered if its host were lost.

    .DESCRIPTION
    What a guest wrote after SafeUntil may be lost in a failover. SafeUntil is empty if the possible loss is unknown.
    StartAction is what Hyper-V does with the old copy when its host boots.

    .PARAMETER Name
    Names, with or without wildcards. Default: all.

    .PARAMETER Node
    Lists only the VMs whose primary copy is on this host.

    .EXAMPLE
    Get-DroverReplica -Node hv1 | Where-Object Possible -eq $false
    #>
    [CmdletBinding()]
    [OutputType('Drover.Replica')]
    param(
        [Parameter(Position = 0)] [SupportsWildcards()] [string[]] $Name = '*',
        [string] $Node
    )

    Get-DroverVM -Name $Name |
        Where-Object { $_.ReplicaRecovery -and (-not $Node -or $_.ReplicaRecovery.source -eq $Node) } |
        ForEach-Object { ConvertTo-Replica -Message $_.ReplicaRecovery }
}

function Start-DroverReplicaFailover {
    <#
    .SYNOPSIS
    Starts the Hyper-V replicas of VMs whose host has failed, in start order. Writes that were not replicated are lost.

    .DESCRIPTION
    A fencing device or "drover node confirm-dead" must have confirmed that the host is off. If the cluster has lost
    quorum, run "drover quorum force" first. With -WhatIf, lists each VM's target and possible data loss.

    To keep a VM's old copy off when its host returns, run this beforehand: Set-DroverVM NAME @{ prepareReplica = $true }

    .PARAMETER Name
    The names of the VMs. Accepts pipeline input.

    .PARAMETER Node
    Instead of names: the failed host.

    .PARAMETER Reason
    The reason for the change, which is recorded in the events.

    .PARAMETER NoWait
    Returns the operation immediately instead of waiting for it to finish.

    .EXAMPLE
    Start-DroverReplicaFailover -Node hv1 -WhatIf
    #>
    [CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High', DefaultParameterSetName = 'Name')]
    [OutputType('Drover.Operation')]
    param(
        [Parameter(ParameterSetName = 'Name', Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [Parameter(ParameterSetName = 'Node', Mandatory)] [string] $Node,
        [string] $Reason,
        [switch] $NoWait
    )

    begin {
        $request = @{ vms = @(); node = $Node }
    }
    process {
        if ($Name) { $request.vms += $Name }
    }
    end {
        $describe = {
            $loss = if ($_.SafeUntil) { "writes after $(Format-LocalTime -Time $_.SafeUntil)" } else { 'unknown' }
            "$($_.Name) to $($_.Target) (possible data loss: $loss)"
        }
        try {
            Invoke-ReplicaChange -Caller $PSCmdlet -Action 'fail over to replicas' -Method 'FailOverReplicas' -Request $request -Describe $describe -Reason $Reason -Wait (-not $NoWait)
        } catch {
            $failure = $_
            if ($failure.FullyQualifiedErrorId -like 'DroverNoCoordinator*') {
                $remedy = 'To do: if no unresponsive host can be started, switch them all off, run "drover quorum force --reason TEXT" on a remaining host, and try again.'
                $failure = New-Failure -Message "$failure`n$remedy" -Kind 'NoCoordinator'
            }
            $PSCmdlet.WriteError($failure)
        }
    }
}

function Test-DroverReplica {
    <#
    .SYNOPSIS
    Tests the Hyper-V replicas of VMs: starts a test copy without a network, waits for its heartbeat, and removes that
    copy. The VMs and their replication continue.

    .PARAMETER Name
    The names of the VMs. Accepts pipeline input.

    .PARAMETER Node
    Instead of names: the host that has the VMs' primary copies.

    .PARAMETER Reason
    The reason for the test, which is recorded in the events.

    .PARAMETER NoWait
    Returns the operation immediately instead of waiting for it to finish.

    .EXAMPLE
    Get-DroverReplica | Test-DroverReplica
    #>
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    [OutputType('Drover.Operation')]
    param(
        [Parameter(ParameterSetName = 'Name', Mandatory, Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name,
        [Parameter(ParameterSetName = 'Node', Mandatory)] [string] $Node,
        [string] $Reason,
        [switch] $NoWait
    )

    begin {
        $request = @{ vms = @(); node = $Node }
    }
    process {
        if ($Name) { $request.vms += $Name }
    }
    end {
        $describe = { "$($_.Name) on $($_.Target)" }
        try {
            Invoke-ReplicaChange -Caller $PSCmdlet -Action 'test replicas' -Method 'TestReplicas' -Request $request -Describe $describe -Reason $Reason -Wait (-not $NoWait)
        } catch {
            $PSCmdlet.WriteError($_)
        }
    }
}
