# What the commands that change something share.

# Sends a request, or with -WhatIf its dry run. A refusal is an error of the caller, whose pipeline goes on.
function Invoke-Change {
    param(
        [System.Management.Automation.PSCmdlet] $Caller,
        [string] $Target,
        [string] $Action,
        [string] $Method,
        [hashtable] $Request,
        [string] $Reason,
        [bool] $Wait
    )

    $isReal = $Caller.ShouldProcess($Target, $Action)
    if (-not $isReal -and -not $WhatIfPreference) {
        return
    }
    $Request.context = @{ actor = [Environment]::UserName; reason = $Reason; dryRun = -not $isReal }
    try {
        $answer = Invoke-Method -Method $Method -Request $Request
        foreach ($blocked in $answer.plan.blocked) {
            $remedy = ConvertTo-RemedyText -Steps $blocked.obstacle.remedySteps -Text $blocked.remedy -OfDrain
            Write-Warning -Message (ConvertTo-Harmless -Text "$($blocked.vm) cannot move: $($blocked.reason). $remedy")
        }
        foreach ($text in (@($answer.effects) + @($answer.notes) | Where-Object { $_ })) {
            Write-Information -MessageData (ConvertTo-Harmless -Text (ConvertTo-LocalText -Text $text)) -InformationAction 'Continue'
        }
        if (-not $isReal) {
            foreach ($objection in $answer.report.objections) {
                Write-Warning -Message (ConvertTo-Harmless -Text "$($objection.vm): $($objection.text). $($objection.remedy)")
            }
            foreach ($move in $answer.plan.moves) {
                ConvertTo-DroverObject -Message $move -Type 'Move'
            }
        } elseif ($answer.operation.id) {
            Write-Operation -Operation $answer.operation -Wait $Wait
        } elseif ($answer.vm) {
            ConvertTo-DroverObject -Message $answer.vm -Type 'VM'
        }
    } catch {
        $Caller.WriteError($_)
    }
}

# Outputs an operation, after its end if asked to. Throws if it was waited for and did not complete.
function Write-Operation {
    param([object] $Operation, [bool] $Wait)

    $activity = "$($Operation.kind) $($Operation.id)"
    while ($Wait -and $Operation.state -eq 'Running') {
        $all = @($Operation.steps).Count
        $open = @($Operation.steps | Where-Object { $_.state -eq 'Waiting' -or $_.state -eq 'Running' })
        $done = $all - $open.Count
        $status = ConvertTo-Harmless -Text "$done of $all VMs. $($open[0].vm) $($open[0].message)"
        Write-Progress -Activity $activity -Status $status -PercentComplete (100 * $done / [Math]::Max(1, $all))
        Start-Sleep -Milliseconds 300
        $Operation = (Invoke-Method -Method 'GetOperation' -Request @{ id = $Operation.id }).operation
    }
    Write-Progress -Activity $activity -Completed
    ConvertTo-DroverObject -Message $Operation -Type 'Operation'
    if ($Wait -and $Operation.state -ne 'Completed') {
        $lines = @("$activity ended as $($Operation.state): $($Operation.message)")
        foreach ($step in ($Operation.steps | Where-Object { $_.remedy })) {
            $lines += "To do for $($step.vm): $(ConvertTo-RemedyText -Steps $step.remedySteps -Text $step.remedy -OfDrain)"
        }
        throw (New-Failure -Message ($lines -join "`n") -Kind 'Failed')
    }
}
