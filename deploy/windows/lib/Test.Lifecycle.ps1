# Part of Test-DroverHost.ps1: the power state and failover tests (D and H).

# D: VM power states, including requests for the state the VM is already in.
function Test-PowerState {
    if (-not $TestVM) {
        Write-Manual -Step 'Specify a disposable VM with -TestVM.'
        return
    }
    $vm = Get-TestComputer
    if (-not $IncludePower -or -not $PSCmdlet.ShouldProcess($TestVM, 'start, pause, save and turn off')) {
        return
    }
    $walk = @('Disabled', 'Enabled', 'Enabled', 'Quiesce', 'Quiesce', 'Enabled', 'Offline', 'Enabled', 'Reset', 'Disabled', 'Disabled')
    foreach ($step in $walk) {
        $result = Invoke-Method -Instance $vm -Method 'RequestStateChange' -Arguments @{ RequestedState = [uint16] $requested[$step] }
        # Until the job ends, the VM may still show its old state, and another request could replace this one.
        Watch-Job -Result $result | Out-Null
        $settled = Wait-Until -Condition {
            $now = Get-CimInstance -InputObject $vm
            # During a transition, Hyper-V reports 10 (starting) or a vendor-specific value.
            $now.EnabledState -in @(2, 3, 6, 9, 32768, 32769)
        }
        Invoke-Query -Query "SELECT * FROM Msvm_ComputerSystem WHERE Name = '$($vm.Name)'" | Out-Null
        if (-not $settled) {
            throw "VM $TestVM did not settle within $deadline after $step. Check it in Hyper-V Manager; its last state is in the records."
        }
    }
    Write-Manual -Step 'Start a VM with integration services, shut it down through Msvm_ShutdownComponent, and run test C before and after.'
}

# Registers a VM from its file with the agent's calls and starts it. Removes the planned VM on failure.
function Register-AsAgent {
    $service = Get-HyperVService -Name 'Management'
    $root = Split-Path -Path (Split-Path -Path $ConfigurationFile -Parent) -Parent
    $result = Invoke-Method -Instance $service -Method 'ImportSystemDefinition' -Arguments @{
        SystemDefinitionFile        = $ConfigurationFile
        SnapshotFolder              = "$root\Snapshots"
        GenerateNewSystemIdentifier = $false
    }
    if (-not (Watch-Job -Result $result)) {
        return
    }
    $id = [System.IO.Path]::GetFileNameWithoutExtension($ConfigurationFile)
    $planned = @(Invoke-Query -Query "SELECT * FROM Msvm_PlannedComputerSystem WHERE Name = '$id'")
    if ($planned.Count -ne 1) {
        throw "Found $($planned.Count) planned VMs with ID $id after the import. Check Get-VM -Id and the latest records."
    }
    # Without these folders, the host may copy the definition to its own.
    $folder = $root.Replace('&', '&#38;')
    $folders = @('ConfigurationDataRoot', 'SnapshotDataRoot', 'SwapFileDataRoot' | ForEach-Object {
            "<PROPERTY NAME=""$_"" TYPE=""string""><VALUE>$folder</VALUE></PROPERTY>"
        }) -join ''
    $key = "<PROPERTY NAME=""InstanceID"" TYPE=""string""><VALUE>Microsoft:$id</VALUE></PROPERTY>"
    $settings = "<INSTANCE CLASSNAME=""Msvm_VirtualSystemSettingData"">$key$folders</INSTANCE>"
    $steps = [ordered] @{
        ModifySystemSettings  = @{ SystemSettings = $settings }
        ValidatePlannedSystem = @{ PlannedSystem = [ciminstance] $planned[0] }
        RealizePlannedSystem  = @{ PlannedSystem = [ciminstance] $planned[0] }
    }
    foreach ($step in $steps.Keys) {
        $result = Invoke-Method -Instance $service -Method $step -Arguments $steps[$step]
        if (-not (Watch-Job -Result $result)) {
            # Destroy the VM only while it is still planned. Destroying a realized VM would delete its files.
            $isReal = @(Invoke-Query -Query "SELECT * FROM Msvm_ComputerSystem WHERE Name = '$id'").Count -gt 0
            $left = @(Invoke-Query -Query "SELECT * FROM Msvm_PlannedComputerSystem WHERE Name = '$id'")
            if (-not $isReal -and $left.Count -eq 1) {
                Invoke-Method -Instance $service -Method 'DestroySystem' -Arguments @{ AffectedSystem = [ciminstance] $left[0] } | Out-Null
            }
            return
        }
    }
    foreach ($vm in @(Invoke-Query -Query "SELECT * FROM Msvm_ComputerSystem WHERE Name = '$id'")) {
        $result = Invoke-Method -Instance $vm -Method 'RequestStateChange' -Arguments @{ RequestedState = [uint16] $requested['Enabled'] }
        $isStarted = Watch-Job -Result $result
        Invoke-Cmdlet -Name 'start' -Action { "started=$isStarted" } | Out-Null
    }
}

# H: how long a dead host's files stay locked, and whether its VM can be registered.
function Test-Failover {
    if ($IncludeFailover -and $ConfigurationFile -and
        $PSCmdlet.ShouldProcess($ConfigurationFile, 'wait for its lock, and check its registration')) {
        # The wait below would take a missing file for a locked one.
        if (-not (Test-Path -LiteralPath $ConfigurationFile -PathType 'Leaf')) {
            throw "$ConfigurationFile was not found. Specify the VM's .vmcx file with -ConfigurationFile."
        }
        Invoke-Cmdlet -Name 'lock of the configuration' -Action {
            $free = Wait-Until -Condition {
                try {
                    [System.IO.File]::Open($ConfigurationFile, 'Open', 'ReadWrite', 'None').Dispose()
                    $true
                } catch [System.IO.IOException] {
                    $false
                }
            }
            "free=$free"
        } | Out-Null
        Register-AsAgent
        Invoke-Query -Query 'SELECT * FROM Msvm_ComputerSystem' | Out-Null
    }
    Write-Manual -Step @(
        'Cut the power of the other host while its VM is running, then immediately run test H here. The duration of the first record shows how long SMB keeps the lock.'
        'Repeat this with checkpoints, with a saved VM, and with a VM whose switch is missing here.'
        'Start the failed host again, and run tests A and C there. With a disposable VM only: remove the stale registration, and check what happens to the files.'
    )
}
