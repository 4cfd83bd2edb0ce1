# Part of Test-DroverHost.ps1: the read-only host tests (A, B, C, I and J).

# A: system details and the WinRM, Hyper-V and delegation settings.
function Test-Environment {
    Invoke-Query -From 'root\cimv2' -Query 'SELECT Version, BuildNumber, OSLanguage, OperatingSystemSKU FROM Win32_OperatingSystem' | Out-Null
    Invoke-Query -From 'root\cimv2' -Query 'SELECT PartOfDomain, DomainRole, NumberOfLogicalProcessors, TotalPhysicalMemory FROM Win32_ComputerSystem' | Out-Null
    Invoke-Query -From 'root\Microsoft\Windows\DeviceGuard' -Query 'SELECT SecurityServicesConfigured, SecurityServicesRunning FROM Win32_DeviceGuard' | Out-Null
    Invoke-Cmdlet -Name 'Get-WindowsFeature' -Action {
        Get-WindowsFeature -Name 'Hyper-V', 'Hyper-V-PowerShell' | ForEach-Object { "$($_.Name) $($_.InstallState)" }
    } | Out-Null
    Invoke-Program -Name 'winrm.cmd' -ArgumentList @('enumerate', 'winrm/config/listener')
    Invoke-Program -Name 'winrm.cmd' -ArgumentList @('get', 'winrm/config')
    Invoke-Program -Name 'setspn.exe' -ArgumentList @('-L', $env:COMPUTERNAME)
    Invoke-Cmdlet -Name 'Get-VMHost' -Action {
        $vmHost = Get-VMHost
        foreach ($name in @('LogicalProcessorCount', 'MemoryCapacity', 'NumaSpanningEnabled', 'SupportedVmVersions',
                'MaximumVirtualMachineMigrations', 'MaximumStorageMigrations', 'UseAnyNetworkForMigration',
                'VirtualMachineMigrationAuthenticationType', 'VirtualMachineMigrationEnabled',
                'VirtualMachineMigrationPerformanceOption')) {
            "$name=$(@($vmHost.$name) -join ',')"
        }
    } | Out-Null
    Invoke-Cmdlet -Name 'delegation' -Action {
        $found = Find-ComputerAccount -Filter "sAMAccountName=$env:COMPUTERNAME`$"
        $found.Properties['msds-allowedtodelegateto'] | ForEach-Object { Protect-Text -Text $_ }
        "TrustedToAuthForDelegation=$(Test-ProtocolTransition -Account $found)"
    } | Out-Null
}

# B: which authentication methods accept the current account. Run the script once for each kind of account.
function Test-Authentication {
    $identity = [System.Security.Principal.WindowsIdentity]::GetCurrent()
    Invoke-Cmdlet -Name 'identity' -Action { "$(Protect-Text -Text $identity.Name) $($identity.AuthenticationType) system=$($identity.IsSystem)" } | Out-Null
    $target = if ($OtherHost) { $OtherHost } else { [System.Net.Dns]::GetHostEntry('').HostName }
    $ways = @(
        @{ ComputerName = $target; Authentication = 'Kerberos'; UseSSL = $true; Port = 5986 }
        @{ ComputerName = $target; Authentication = 'Negotiate'; Port = 5985 }
    )
    foreach ($way in $ways) {
        $name = "$($way.Authentication) $($way.Port)"
        Invoke-Cmdlet -Name "Identify $name" -Action { Test-WSMan @way } | Out-Null
        Invoke-Cmdlet -Name "Enumerate $name" -Action {
            Get-WSManInstance -Enumerate -ResourceURI "$resource/*" -Dialect $wql -Filter 'SELECT Name FROM Msvm_ComputerSystem' @way
        } | Out-Null
        Invoke-Cmdlet -Name "Invoke GetSummaryInformation $name" -Action {
            $options = if ($way.ContainsKey('UseSSL')) { New-CimSessionOption -UseSsl } else { New-CimSessionOption -Protocol 'Wsman' }
            $session = New-CimSession -ComputerName $way.ComputerName -Authentication $way.Authentication -Port $way.Port -SessionOption $options
            try {
                $service = Get-CimInstance -CimSession $session -Namespace $namespace -ClassName 'Msvm_VirtualSystemManagementService'
                $summary = Invoke-CimMethod -CimSession $session -InputObject $service -MethodName 'GetSummaryInformation' -Arguments @{
                    RequestedInformation = [uint32[]] @(0, 1, 100)
                }
                "returnValue=$($summary.ReturnValue) vms=$(@($summary.SummaryInformation).Count)"
            } finally {
                Remove-CimSession -CimSession $session
            }
        } | Out-Null
    }
    Write-Manual -Step 'Run test B as the managed account, as LocalSystem, as a user of the domain, and as a local administrator.'
}

# C: everything Drover reads, both as typed properties and as WinRM's XML.
function Test-Reading {
    $queries = @(
        'SELECT * FROM Msvm_ComputerSystem'
        'SELECT * FROM Msvm_VirtualSystemSettingData'
        'SELECT * FROM Msvm_VirtualSystemManagementService'
        'SELECT * FROM Msvm_VirtualSystemMigrationService'
        'SELECT * FROM Msvm_VirtualSystemMigrationServiceSettingData'
        'SELECT * FROM Msvm_VirtualSystemMigrationNetworkSettingData'
        'SELECT * FROM Msvm_VirtualEthernetSwitch'
        'SELECT * FROM Msvm_NumaNode'
        'SELECT * FROM Msvm_MemorySettingData'
        'SELECT * FROM Msvm_ProcessorSettingData'
        'SELECT * FROM Msvm_StorageAllocationSettingData'
        'SELECT * FROM Msvm_EthernetPortAllocationSettingData'
        'SELECT * FROM Msvm_MigrationJob'
        'SELECT * FROM Msvm_ConcreteJob'
        'SELECT * FROM Msvm_HeartbeatComponent'
        'SELECT * FROM Msvm_ShutdownComponent'
        'SELECT * FROM Msvm_PlannedComputerSystem'
        "SELECT * FROM Msvm_ComputerSystem WHERE Name = '00000000-0000-0000-0000-000000000000'"
        'SELECT * FROM Msvm_NoSuchClass'
    )
    foreach ($query in $queries) {
        Invoke-Query -Query $query | Out-Null
        $request = [ordered] @{ kind = 'wsman-enumerate'; resource = "$resource/*"; wql = $query }
        Invoke-Recorded -Request $request -Action {
            Get-WSManInstance -Enumerate -ResourceURI "$resource/*" -Dialect $wql -Filter $query
        } | Out-Null
    }
    $faults = [ordered] @{
        'unknown GUID'     = @{ CreationClassName = 'Msvm_ComputerSystem'; Name = '00000000-0000-0000-0000-000000000000' }
        'unknown selector' = @{ NoSuchSelector = 'x' }
    }
    foreach ($fault in $faults.Keys) {
        $selectors = $faults[$fault]
        $request = [ordered] @{ kind = 'wsman-get'; resource = "$resource/Msvm_ComputerSystem"; selectors = $selectors; name = $fault }
        Invoke-Recorded -Request $request -Action {
            Get-WSManInstance -ResourceURI "$resource/Msvm_ComputerSystem" -SelectorSet $selectors
        } | Out-Null
    }
    $request = [ordered] @{ kind = 'wsman-enumerate'; resource = "$resource/Msvm_ComputerSystem"; wql = 'SELECT * FROM Msvm_ComputerSystem' }
    Invoke-Recorded -Request $request -Action {
        Get-WSManInstance -Enumerate -ResourceURI "$resource/Msvm_ComputerSystem" -Dialect $wql -Filter 'SELECT * FROM Msvm_ComputerSystem'
    } | Out-Null
    $request = [ordered] @{ kind = 'wsman-enumerate'; resource = "$resource/Msvm_ComputerSystem"; name = 'references' }
    Invoke-Recorded -Request $request -Action {
        Get-WSManInstance -Enumerate -ResourceURI "$resource/Msvm_ComputerSystem" -ReturnType 'epr'
    } | Out-Null
    Get-Summary | Out-Null
}

function Get-Summary {
    $service = Get-HyperVService -Name 'Management'
    Invoke-Method -Instance $service -Method 'GetSummaryInformation' -Arguments @{
        RequestedInformation = [uint32[]] @(0, 1, 4, 100, 101, 103, 104, 105, 109, 110, 112, 113)
    }
}

# I: the cost of polling.
function Test-Load {
    $watch = [System.Diagnostics.Stopwatch]::StartNew()
    $times = @{ summary = [System.Collections.Generic.List[double]]::new(); listing = [System.Collections.Generic.List[double]]::new() }
    $service = Get-HyperVService -Name 'Management'
    $rounds = 0
    do {
        try {
            $lap = [System.Diagnostics.Stopwatch]::StartNew()
            Invoke-CimMethod -InputObject $service -MethodName 'GetSummaryInformation' -Arguments @{ RequestedInformation = [uint32[]] @(0, 100, 101) } -WhatIf:$false | Out-Null
            $times.summary.Add($lap.Elapsed.TotalMilliseconds)
            $lap.Restart()
            Get-CimInstance -Namespace $namespace -Query 'SELECT * FROM Msvm_ComputerSystem' | Out-Null
            $times.listing.Add($lap.Elapsed.TotalMilliseconds)
        } catch {
            # One failed poll must not cost a day's measurements.
            $failure = $_
            Invoke-Cmdlet -Name 'poll' -Action { throw $failure } | Out-Null
        }
        if ($rounds % 150 -eq 0) {
            # The agent queries NUMA nodes. Their associators have been seen to crash vmms, so record its process too.
            Invoke-Query -Query 'SELECT * FROM Msvm_NumaNode' | Out-Null
            Invoke-Query -From 'root\cimv2' -Query "SELECT Name, ProcessId, HandleCount, WorkingSetSize FROM Win32_Process WHERE Name = 'WmiPrvSE.exe' OR Name = 'vmms.exe'" | Out-Null
        }
        $rounds++
        if ($IncludeLoad) {
            Start-Sleep -Seconds 2
        }
    } while (($IncludeLoad -and $watch.Elapsed -lt $LoadDuration) -or (-not $IncludeLoad -and $rounds -lt 20))
    foreach ($kind in @('summary', 'listing')) {
        $sorted = @($times[$kind] | Sort-Object)
        if ($sorted.Count -eq 0) {
            continue
        }
        $mean = ($sorted | Measure-Object -Average).Average
        $high = $sorted[[math]::Min($sorted.Count - 1, [int] [math]::Ceiling($sorted.Count * 0.95) - 1)]
        Invoke-Cmdlet -Name "latency $kind" -Action {
            [string]::Format([cultureinfo]::InvariantCulture, 'rounds={0} meanMs={1:F1} p95Ms={2:F1}', $sorted.Count, $mean, $high)
        } | Out-Null
    }
}

# J: repeats C and records the host's languages. Meant for a non-English host.
function Test-Locale {
    Invoke-Cmdlet -Name 'culture' -Action { "culture=$((Get-Culture).Name) ui=$((Get-UICulture).Name)" } | Out-Null
    Test-Reading
    Write-Manual -Step 'Run test J on a host whose language is not English.'
}
