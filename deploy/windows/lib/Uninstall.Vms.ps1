# Part of Uninstall-Drover.ps1: gives VMs back the automatic actions that the agent has noted in their notes.

# Unlike Test-Path, this throws if the share is unreachable or access is denied.
function Test-VmFile {
    param([string] $File)

    try {
        $null = [System.IO.File]::GetAttributes($File)
        $true
    } catch [System.IO.FileNotFoundException], [System.IO.DirectoryNotFoundException] {
        $false
    }
}

# Returns the lines of GUID.superseded beside a definition, or nothing if there is no such file.
function Read-SupersededNote {
    param([string] $Definition)

    $file = [System.IO.Path]::ChangeExtension($Definition, 'superseded')
    if (Test-VmFile -File $file) {
        $lines = [System.IO.File]::ReadAllLines($file)
        if (@($lines -like 'successor: ?*').Count -ne 1) {
            throw "$file is damaged."
        }
        $lines
    }
}

# Returns whether a failover has replaced a definition. Throws if that cannot be determined.
function Test-Superseded {
    param([string] $Definition)

    if (-not (Test-VmFile -File $Definition)) {
        throw "$Definition is missing."
    }
    $lines = @(Read-SupersededNote -Definition $Definition)
    if ($lines -notcontains 'files: gone') {
        return $lines.Count -gt 0
    }
    # The definition was gone, so it has been restored. It is current unless a later one still exists.
    $visited = @($Definition)
    while ($lines.Count -gt 0) {
        $successor = @($lines -like 'successor: ?*')[0] -replace '^successor: '
        if ($visited -contains $successor) {
            break
        } elseif (Test-VmFile -File $successor) {
            return $true
        }
        $visited += $successor
        $lines = @(Read-SupersededNote -Definition $successor)
    }
    $false
}

# Returns why a VM may be the old copy of a Replica failover, or nothing. Its own host has no record of that failover.
function Get-ReplicaDoubt {
    param([object] $VM)

    $isRunning = "$($VM.State)" -eq 'Running'
    if ("$($VM.ReplicationMode)" -eq 'None') {
        # Drover changes the start action of a VM on local disks to prepare it, so this one was replicated.
        if (-not $isRunning -and $VM.Path -match '^[A-Z]:\\(?!ClusterStorage\\)') {
            'It is neither running nor replicated.'
        }
    } elseif ("$($VM.ReplicationMode)" -eq 'Primary' -and -not ($isRunning -and "$($VM.ReplicationState)" -eq 'Replicating')) {
        try {
            $server = (Get-VMReplication -VM $VM -ErrorAction Stop).ReplicaServer
            $other = Get-VM -ComputerName $server -Id $VM.Id -ErrorAction Stop
            if ("$($other.ReplicationMode)" -ne 'Replica' -or "$($other.ReplicationState)" -ne 'Replicating') {
                "Its copy on $server has the mode $($other.ReplicationMode) and the state $($other.ReplicationState)."
            }
        } catch {
            "Its replica could not be checked: $_"
        }
    }
}

function Restore-AutomaticAction {
    [CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High')]
    param()

    $note = '(?m)^Drover: the automatic (start action|recovery action|start delay) was (\d{1,9}) .*\n?'
    $properties = @{ 'start action' = 'AutomaticStartupAction'; 'recovery action' = 'AutomaticRecoveryAction' }
    foreach ($vm in @(Get-VM | Where-Object { $_.Notes -match $note })) {
        # Its definition is gone, so it may be what a failover has left behind.
        if ("$($vm.State)" -like '*Critical') {
            Write-Warning "VM '$($vm.Name)' was not changed, because this host cannot read its files."
            continue
        } elseif ($vm.IsClustered) {
            Write-Warning "VM '$($vm.Name)' was not changed, because it is a role, which its Windows cluster starts."
            continue
        }
        $id = "$($vm.Id)".ToUpperInvariant()
        try {
            $definition = [System.IO.Path]::Combine($vm.ConfigurationLocation, 'Virtual Machines', "$id.vmcx")
            $isSuperseded = Test-Superseded -Definition $definition
        } catch {
            Write-Warning "VM '$($vm.Name)' was not changed, because it may be a stale registration. Run this script again in a session that can read its files. $_"
            continue
        }
        if ($isSuperseded) {
            Write-Warning "VM '$($vm.Name)' was not changed, because a failover has superseded this registration. Do not start it: it uses the disks of the current VM. Removing it can merge that VM's checkpoints."
            continue
        } elseif ($doubt = Get-ReplicaDoubt -VM $vm) {
            Write-Warning "VM '$($vm.Name)' was not changed, because it may have failed over to its replica. If it is the current copy, use Set-VM to restore the start action in its notes. $doubt"
            continue
        } elseif (-not $PSCmdlet.ShouldProcess("VM '$($vm.Name)'", 'restore the automatic start and recovery actions')) {
            continue
        }
        $values = [regex]::Matches($vm.Notes, $note) | ForEach-Object {
            $setting, $value = $_.Groups[1].Value, $_.Groups[2].Value
            if ($setting -eq 'start delay') {
                $interval = '{0:ddddddddhhmmss}.000000:000' -f [timespan]::FromSeconds([int] $value)
                "<PROPERTY NAME=""AutomaticStartupActionDelay"" TYPE=""datetime""><VALUE>$interval</VALUE></PROPERTY>"
            } else {
                "<PROPERTY NAME=""$($properties[$setting])"" TYPE=""uint16""><VALUE>$value</VALUE></PROPERTY>"
            }
        }
        $key = "<PROPERTY NAME=""InstanceID"" TYPE=""string""><VALUE>Microsoft:$id</VALUE></PROPERTY>"
        # Set-VM has no parameter for the recovery action.
        $service = Get-CimInstance -Namespace 'root\virtualization\v2' -ClassName 'Msvm_VirtualSystemManagementService'
        $result = Invoke-CimMethod -InputObject $service -MethodName 'ModifySystemSettings' -Confirm:$false -Arguments @{
            SystemSettings = "<INSTANCE CLASSNAME=""Msvm_VirtualSystemSettingData"">$key$(-join $values)</INSTANCE>"
        }
        if ($result.ReturnValue -in 0, 4096) {
            Set-VM -VM $vm -Notes ($vm.Notes -replace $note).TrimEnd() -Confirm:$false
        } else {
            Write-Warning "VM '$($vm.Name)' will not start automatically (Hyper-V returned $($result.ReturnValue)). The VM's notes record its previous settings."
        }
    }
}
