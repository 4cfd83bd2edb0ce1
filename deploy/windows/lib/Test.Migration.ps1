# Part of Test-DroverHost.ps1: the migration tests (E, F and G).

# Builds the embedded instance as the agent does, with only the properties it sets.
function Get-MoveSetting {
    param([string[]] $Address = @())

    $addresses = ''
    if ($Address.Count -gt 0) {
        $values = @($Address | ForEach-Object { "<VALUE>$([System.Security.SecurityElement]::Escape($_))</VALUE>" }) -join ''
        $addresses = '<PROPERTY.ARRAY NAME="DestinationIPAddressList" TYPE="string"><VALUE.ARRAY>' + $values + '</VALUE.ARRAY></PROPERTY.ARRAY>'
    }
    # 32768 moves the VM and leaves its files in place.
    $type = '<PROPERTY NAME="MigrationType" TYPE="uint16"><VALUE>32768</VALUE></PROPERTY>'
    # 5 is TCP.
    $transport = '<PROPERTY NAME="TransportType" TYPE="uint16"><VALUE>5</VALUE></PROPERTY>' +
        '<PROPERTY NAME="EnableCompression" TYPE="boolean"><VALUE>TRUE</VALUE></PROPERTY>'
    "<INSTANCE CLASSNAME=""Msvm_VirtualSystemMigrationSettingData"">$type$transport$addresses</INSTANCE>"
}

function Get-MoveArgument {
    param($Computer, [string[]] $Address = @())

    @{
        ComputerSystem       = [ciminstance] $Computer
        DestinationHost      = $OtherHost
        MigrationSettingData = Get-MoveSetting -Address $Address
    }
}

# E: changes and restores the migration settings.
function Test-Setting {
    Invoke-Query -Query 'SELECT * FROM Msvm_VirtualSystemMigrationServiceSettingData' | Out-Null
    if (-not $IncludeSettings -or -not $PSCmdlet.ShouldProcess('Hyper-V', 'change and restore migration settings')) {
        return
    }
    $before = Get-VMHost
    $limit = $before.MaximumVirtualMachineMigrations
    $option = $before.VirtualMachineMigrationPerformanceOption.ToString()
    try {
        Invoke-Cmdlet -Name 'limit' -Action { Set-VMHost -MaximumVirtualMachineMigrations ($limit + 1) } | Out-Null
        Invoke-Query -Query 'SELECT * FROM Msvm_VirtualSystemMigrationServiceSettingData' | Out-Null
        foreach ($other in @('TCPIP', 'Compression', 'SMB')) {
            Invoke-Cmdlet -Name "option $other" -Action { Set-VMHost -VirtualMachineMigrationPerformanceOption $other } | Out-Null
            Invoke-Query -Query 'SELECT * FROM Msvm_VirtualSystemMigrationServiceSettingData' | Out-Null
        }
        # This subnet is reserved for documentation, so no host uses it. An existing entry is left alone.
        if ($null -eq (Get-VMMigrationNetwork -Subnet '192.0.2.0/24' -ErrorAction SilentlyContinue)) {
            Invoke-Cmdlet -Name 'add network' -Action { Add-VMMigrationNetwork -Subnet '192.0.2.0/24' } | Out-Null
            Invoke-Query -Query 'SELECT * FROM Msvm_VirtualSystemMigrationNetworkSettingData' | Out-Null
            Invoke-Cmdlet -Name 'remove network' -Action { Remove-VMMigrationNetwork -Subnet '192.0.2.0/24' } | Out-Null
        }
    } finally {
        Set-VMHost -MaximumVirtualMachineMigrations $limit -VirtualMachineMigrationPerformanceOption $option
    }
    Invoke-Query -Query 'SELECT * FROM Msvm_VirtualSystemMigrationServiceSettingData' | Out-Null
}

# Records migration jobs until the given PowerShell job ends. Cancels that of the given VM at CancelAt percent.
function Watch-Migration {
    param($Job, [string] $VmId, [int] $CancelAt = 101)

    $once = @{ Cancelled = $false }
    $ended = Wait-Until -Condition {
        foreach ($migration in @(Invoke-Query -Query 'SELECT * FROM Msvm_MigrationJob')) {
            if ($migration.VirtualSystemName -ne $VmId) {
                continue
            }
            if (-not $once.Cancelled -and $migration.PercentComplete -ge $CancelAt -and $migration.PercentComplete -lt 100) {
                $once.Cancelled = $true
                foreach ($way in @('Terminate', 'Kill')) {
                    Invoke-Method -Instance $migration -Method 'RequestStateChange' -Arguments @{ RequestedState = [uint16] $jobRequest[$way] } | Out-Null
                }
            }
        }
        $Job.State.ToString() -in @('Completed', 'Failed', 'Stopped')
    }
    Invoke-Cmdlet -Name 'end of the move' -Action { "ended=$ended state=$($Job.State)" } | Out-Null
}

# Moves the VM with the agent's call: first without addresses (cancelled), then with the target's addresses.
function Move-AsAgent {
    param([string] $VmId)

    $service = Get-HyperVService -Name 'Migration'
    $there = @(Invoke-Recorded -Request ([ordered] @{ kind = 'get'; class = 'Msvm_VirtualSystemMigrationService'; at = (Protect-Text -Text $OtherHost) }) -Action {
            Get-HyperVService -Name 'Migration' -At $OtherHost
        })
    $addresses = @($there | ForEach-Object { $_.MigrationServiceListenerIPAddressList } | Where-Object { $_ })
    foreach ($try in @(@{ CancelAt = 30; Address = @() }, @{ CancelAt = 101; Address = $addresses })) {
        # The VM is gone if an earlier move finished before it could be cancelled.
        if ($null -ne (Get-VM -Id $VmId -ErrorAction SilentlyContinue)) {
            $arguments = Get-MoveArgument -Computer (Get-TestComputer) -Address $try.Address
            $result = Invoke-Method -Instance $service -Method 'MigrateVirtualSystemToHost' -Arguments $arguments
            $isMoved = Watch-Job -Result $result -CancelAt $try.CancelAt
            Invoke-Cmdlet -Name 'end of the move' -Action { "moved=$isMoved addresses=$($try.Address.Count)" } | Out-Null
            Invoke-Query -Query 'SELECT * FROM Msvm_PlannedComputerSystem' | Out-Null
        }
    }
}

# F: live migration with Move-VM and with the agent's call. Tries to cancel every move but the last.
function Test-Move {
    if ($IncludeMoves -and $TestVM -and $OtherHost -and
        $PSCmdlet.ShouldProcess($TestVM, "move to $OtherHost")) {
        $id = (Get-TestComputer).Name
        $jobs = @(Invoke-Cmdlet -Name 'Move-VM' -Action { Move-VM -Name $TestVM -DestinationHost $OtherHost -AsJob })
        if ($jobs.Count -eq 1) {
            Watch-Migration -Job $jobs[0] -VmId $id -CancelAt 30
        }
        Invoke-Query -Query 'SELECT * FROM Msvm_PlannedComputerSystem' | Out-Null
        Move-AsAgent -VmId $id
    }
    Write-Manual -Step @(
        'Move the VM back by running test F on the other host. Do this once with disks on an SMB share, and once with local disks (Move-VM -IncludeStorage).'
        'Try these cases: more simultaneous migrations than the limit, a destination without the virtual switch, a mounted ISO, too little memory, and migrations disabled.'
        'Stop the agent during a migration, start it again, and check that it finds the migration job.'
    )
}

# G: Hyper-V's migration compatibility checks.
function Test-Compatibility {
    if (-not $TestVM -or -not $OtherHost) {
        Write-Manual -Step 'Specify -TestVM and -OtherHost.'
        return
    }
    Invoke-Cmdlet -Name 'Compare-VM' -Action {
        $report = Compare-VM -Name $TestVM -DestinationHost $OtherHost
        "operation=$($report.OperationType)"
        foreach ($problem in $report.Incompatibilities) {
            "incompatibility=$($problem.MessageId)"
        }
    } | Out-Null
    $vm = Get-TestComputer
    $service = Get-HyperVService -Name 'Migration'
    $check = Invoke-Method -Instance $service -Method 'CheckVirtualSystemIsMigratable' -Arguments (Get-MoveArgument -Computer $vm)
    $isMigratable = Watch-Job -Result $check
    Invoke-Cmdlet -Name 'check of a move' -Action { "migratable=$isMigratable" } | Out-Null
    $hostSystem = Get-CimInstance -Namespace $namespace -Query "SELECT * FROM Msvm_ComputerSystem WHERE Name = '$env:COMPUTERNAME'"
    foreach ($system in @($vm, $hostSystem)) {
        Invoke-Method -Instance $service -Method 'GetSystemCompatibilityVectors' -Arguments @{ ComputerSystem = [ciminstance] $system } | Out-Null
    }
    # Check both directions: this VM on the other host, then the other host (standing for all its VMs) on this one.
    $at = Protect-Text -Text $OtherHost
    $there = @(Invoke-Recorded -Request ([ordered] @{ kind = 'get'; class = 'Msvm_VirtualSystemMigrationService'; at = $at }) -Action {
            Get-HyperVService -Name 'Migration' -At $OtherHost
        })
    if ($there.Count -ne 1) {
        return
    }
    $told = Invoke-Method -Instance $service -Method 'GetSystemCompatibilityInfo' -Arguments @{ ComputerSystem = [ciminstance] $vm }
    $bytes = Get-Output -Result $told -Name 'CompatibilityInfo'
    if ($null -ne $bytes) {
        Invoke-Method -Instance $there[0] -Method 'CheckSystemCompatibilityInfo' -Arguments @{ CompatibilityInfo = [byte[]] $bytes } -At $OtherHost | Out-Null
    }
    $otherName = ($OtherHost -split '\.')[0]
    $otherSystem = Get-CimInstance -ComputerName $OtherHost -Namespace $namespace -Query "SELECT * FROM Msvm_ComputerSystem WHERE Name = '$otherName'"
    $told = Invoke-Method -Instance $there[0] -Method 'GetSystemCompatibilityInfo' -Arguments @{ ComputerSystem = [ciminstance] $otherSystem } -At $OtherHost
    $bytes = Get-Output -Result $told -Name 'CompatibilityInfo'
    if ($null -ne $bytes) {
        Invoke-Method -Instance $service -Method 'CheckSystemCompatibilityInfo' -Arguments @{ CompatibilityInfo = [byte[]] $bytes } | Out-Null
    }
}
