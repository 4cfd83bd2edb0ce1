# Words the remedies of the cluster. An action becomes a cmdlet if the module has one, and otherwise stays a command.

# The cmdlet for each kind of action. If it ends in a parameter, that takes the action's subject.
$script:ActionCmdlets = @{
    show_status      = 'Get-DroverCluster'
    show_quorum      = 'Get-DroverCluster'
    show_capacity    = 'Get-DroverCapacity'
    show_settings    = 'Get-DroverSetting'
    show_update      = 'Get-DroverMaintenance'
    show_node        = 'Get-DroverNode -Name {0}'
    show_node_events = 'Get-DroverEvent -Node {0}'
    show_vm          = 'Get-DroverVM -Name {0}'
    show_vm_events   = 'Get-DroverEvent -VM {0}'
    show_operation   = 'Get-DroverOperation -Id {0}'
    watch_operation  = 'Get-DroverOperation -Wait -Id {0}'
    list_nodes       = 'Get-DroverNode'
    list_vms         = 'Get-DroverVM'
    list_operations  = 'Get-DroverOperation'
    list_rules       = 'Get-DroverRule'
    list_racks       = 'Get-DroverRack'
    discover_vms     = 'Find-DroverVM'
    preview_drain    = 'Suspend-DroverNode -Drain -WhatIf -Name {0}'
    preview_update   = 'Start-DroverMaintenance -WhatIf'
    drain_node       = 'Suspend-DroverNode -Drain -Name {0}'
    resume_node      = 'Resume-DroverNode -Name {0}'
    clear_quarantine = 'Clear-DroverQuarantine -Name {0}'
    clear_faults     = 'Clear-DroverFault -Name {0}'
    add_vm           = 'Add-DroverVM -Name {0}'
    remove_vm        = 'Remove-DroverVM -Name {0}'
    set_vm           = 'Set-DroverVM -Name {0}'
    start_vm         = 'Start-DroverVM -Name {0}'
    stop_vm          = 'Stop-DroverVM -Name {0}'
    migrate_vm       = 'Move-DroverVM -Name {0}'
    keep_vm          = 'Select-DroverVMCopy -Name {0}'
    fail_over_vm     = 'Start-DroverReplicaFailover -Name {0}'
    fail_over_node   = 'Start-DroverReplicaFailover -Node {0}'
    test_replica     = 'Test-DroverReplica -Name {0}'
    cancel_operation = 'Stop-DroverOperation -Id {0}'
    set_settings     = 'Set-DroverCluster'
    remove_rule      = 'Remove-DroverRule -Name {0}'
    resume_failover  = 'Enable-DroverFailover'
    start_update     = 'Start-DroverMaintenance'
    pause_update     = 'Suspend-DroverMaintenance'
    resume_update    = 'Resume-DroverMaintenance'
    cancel_update    = 'Stop-DroverMaintenance'
    dismiss_update   = 'Clear-DroverMissedUpdate -Node {0}'
    repeat           = ''
}

# The parameter for each option. A switch has no value.
$script:OptionParameters = @{
    to                      = '-Node {0}'
    on                      = '-Node {0}'
    node                    = '-Node {0}'
    hypervisor_id           = '-HypervisorId {0}'
    type                    = '-MigrationType {0}'
    failback                = '-Failback {0}'
    immovable               = '-Immovable {0}'
    protection              = '-Care {0}'
    leave_others            = '-LeaveOthers'
    off                     = '-TurnOff'
    adopt                   = '-TakeOver'
    prefer_planned_failover = '-PreferPlannedFailover'
}
$script:OptionValues = @{ 'shut-down' = 'ShutDown'; 'monitor-only' = 'Watched'; 'migration-only' = 'Moved' }

# Returns a text as one argument. What the operator has to choose is in capitals.
function ConvertTo-Argument {
    param([string] $Text)

    if (-not $Text) {
        return 'VALUE'
    }
    if ($Text -match '^[A-Za-z][A-Za-z0-9-]*$') {
        return $Text
    }
    # PowerShell ends a text at typographic quotes too.
    "'" + ($Text -replace "['\u2018-\u201b]", '$0$0') + "'"
}

function ConvertTo-ActionText {
    param([object] $Action, [hashtable] $Parameters)

    $options = @($Action.options)
    if (-not $script:ActionCmdlets.ContainsKey($Action.kind) -or ($options | Where-Object { -not $Parameters.ContainsKey($_.key) })) {
        return $Action.command
    }
    $words = @($script:ActionCmdlets[$Action.kind] -f (ConvertTo-Argument -Text $Action.subject))
    foreach ($option in $options) {
        $value = if ($option.key -in 'immovable', 'protection' -and $script:OptionValues[$option.value]) { $script:OptionValues[$option.value] } else { $option.value }
        $words += $Parameters[$option.key] -f (ConvertTo-Argument -Text $value)
    }
    $settings = @($Action.settings | ForEach-Object {
            "$(ConvertTo-Argument -Text $_.key) = '$(if ($_.value) { $_.value } else { 'VALUE' })'"
        })
    if ($settings) {
        $words += "-Setting @{ $($settings -join '; ') }"
    }
    ($words -join ' ').Trim()
}

# Returns the steps of a remedy as one line. An agent of release 0.7 sends only the text.
function ConvertTo-RemedyText {
    param([object[]] $Steps, [string] $Text, [switch] $OfDrain)

    if (-not $Steps) {
        return (ConvertTo-Harmless -Text $Text)
    }
    $parameters = $script:OptionParameters + $(if ($OfDrain) { @{ force = '-ForceDrain' } } else { @{} })
    $clauses = foreach ($step in $Steps) {
        $action = if ($step.action) { ConvertTo-ActionText -Action $step.action -Parameters $parameters }
        (@($step.text, $action) | Where-Object { $_ }) -join $(if ($step.action.kind -eq 'repeat') { ' ' } else { ': ' })
    }
    ConvertTo-Harmless -Text ($clauses -join '; ')
}
