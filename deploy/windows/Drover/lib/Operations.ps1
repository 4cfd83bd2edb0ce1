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
        Write-Answer -Answer $answer -IsReal $isReal -Wait $Wait
    } catch {
        $Caller.WriteError($_)
    }
}

# Makes the same change to each VM in one request. $Changes has the request for each VM alone, and its Target.
function Invoke-VMChange {
    param(
        [System.Management.Automation.PSCmdlet] $Caller,
        [System.Collections.Generic.List[hashtable]] $Changes,
        [string] $Action,
        [string] $Method,
        [string] $Reason,
        [bool] $Wait
    )

    if ($Changes.Count -eq 1) {
        Invoke-Change -Caller $Caller -Target $Changes[0].Target -Action $Action -Method $Method -Request $Changes[0].Request -Reason $Reason -Wait $Wait
        return
    }
    $requests = @($Changes | Where-Object { $Caller.ShouldProcess($_.Target, $Action) -or $WhatIfPreference } | ForEach-Object { $_.Request })
    if ($requests.Count -eq 0) {
        return
    }
    $options = $requests[0].Clone()
    $options.Remove('vm')
    $wish = switch ($Method) {
        'AddVm' { @{ vms = $requests } }
        'MigrateVm' { @{ vms = @($requests.vm); move = $options } }
        default { $options + @{ vms = @($requests.vm) } }
    }
    $wish.context = @{ actor = [Environment]::UserName; reason = $Reason; dryRun = [bool] $WhatIfPreference }
    $key = [guid]::NewGuid().ToString()
    $results = [System.Collections.Generic.List[object]]::new()
    try {
        while ($results.Count -lt $requests.Count) {
            $wish.skip = $results.Count
            $answer = Invoke-Method -Method "$($Method)s" -Request $wish -Key $key
            $answer.results | ForEach-Object { $results.Add($_) }
            Write-Progress -Activity $Action -Status "$($answer.done) of $($answer.total) VMs" -PercentComplete (100 * $answer.done / $answer.total)
        }
    } catch {
        $Caller.WriteError($_)
    }
    Write-Progress -Activity $Action -Completed
    foreach ($result in $results) {
        try {
            if ($result.refusal) {
                throw (ConvertTo-Failure -Answer @{ Status = 409; Text = ConvertTo-Json -InputObject $result.refusal -Depth 8 })
            }
            $own = $result.added, $result.changed, $result.removed, $result.started, $result.stopped, $result.restarted, $result.migrated
            Write-Answer -Answer ($own | Where-Object { $null -ne $_ }) -IsReal (-not $WhatIfPreference) -Wait $Wait
        } catch {
            $Caller.WriteError($_)
        }
    }
}

# Writes what a change foresees, or what it has done.
function Write-Answer {
    param([object] $Answer, [bool] $IsReal, [bool] $Wait)

    foreach ($blocked in $Answer.plan.blocked) {
        $remedy = ConvertTo-RemedyText -Steps $blocked.obstacle.remedySteps -Text $blocked.remedy -OfDrain
        Write-Warning -Message (ConvertTo-Harmless -Text "$($blocked.vm) cannot move: $($blocked.reason). $remedy")
    }
    foreach ($text in (@($Answer.effects) + @($Answer.notes) | Where-Object { $_ })) {
        Write-Information -MessageData (ConvertTo-Harmless -Text (ConvertTo-LocalText -Text $text)) -InformationAction 'Continue'
    }
    if (-not $IsReal) {
        foreach ($objection in $Answer.report.objections) {
            Write-Warning -Message (ConvertTo-Harmless -Text "$($objection.vm): $($objection.text). $($objection.remedy)")
        }
        foreach ($move in $Answer.plan.moves) {
            ConvertTo-DroverObject -Message $move -Type 'Move'
        }
    } elseif ($Answer.operation.id) {
        Write-Operation -Operation $Answer.operation -Wait $Wait
    } elseif ($Answer.vm) {
        ConvertTo-DroverObject -Message $Answer.vm -Type 'VM'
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
