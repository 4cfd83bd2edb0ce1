# Lays out a package and a fresh host in the folder $env:STAND_IN, for the functions of StandIn.ps1.

. "$PSScriptRoot/Emulator.ps1"

$package = "$env:STAND_IN/Program Files/drover"
$data = "$env:STAND_IN/Program Data/Drover"
$thumbprint = 'A' * 40
$issuer = 'B' * 40

# Makes a folder like that of an unpacked zip, with the scripts of this checkout or of another.
function Expand-Package([string] $package, [string] $scripts = (Split-Path -Path $PSScriptRoot -Parent)) {
    "$package/bin", "$package/windows/lib" | ForEach-Object { $null = [System.IO.Directory]::CreateDirectory($_) }
    foreach ($file in @(Get-ChildItem "$scripts/*.ps1") + @(Get-ChildItem "$scripts/lib/*.ps1")) {
        $text = [System.IO.File]::ReadAllText($file)
        foreach ($type in $typeStandIns.Keys) {
            $text = $text.Replace("[$type]", "[$($typeStandIns[$type])]").Replace("[$type[]]", "[$($typeStandIns[$type])[]]")
        }
        # The zip has CRLF.
        [System.IO.File]::WriteAllText("$package/windows$($file.FullName.Substring($scripts.Length))", $text.Replace("`n", "`r`n"))
    }
    'drover.cmd', 'prunsrv.exe' | ForEach-Object { Copy-Item "$PSScriptRoot/program.sh" "$package/bin/$_" }
}

function New-Package {
    Expand-Package $package
    'System32', 'Modules/Hyper-V', 'Modules/ActiveDirectory' | ForEach-Object { $null = [System.IO.Directory]::CreateDirectory("$env:STAND_IN/$_") }
    'gpupdate.exe', 'icacls.exe', 'klist.exe', 'powercfg.exe', 'secedit.exe', 'setspn.exe', 'shutdown.exe', 'winrm.cmd' | ForEach-Object { Copy-Item "$PSScriptRoot/program.sh" "$env:STAND_IN/System32/$_" }
    'Hyper-V', 'ActiveDirectory' | ForEach-Object { Set-Content "$env:STAND_IN/Modules/$_/$_.psm1" '' }
    $env:DROVER_BIN = (Resolve-Path "$PSScriptRoot/../../bin").Path
    $env:PSModulePath += ":$env:STAND_IN/Modules"
    $env:PATH += ":$env:STAND_IN/System32"
    $env:TMPDIR = $env:STAND_IN
    $env:ProgramData = Split-Path -Path $data -Parent
    $env:COMPUTERNAME, $env:USERDOMAIN, $env:USERNAME = 'HV1', 'CORP', 'alice'
}

function Reset-Directory {
    $global:directory = @{ Computers = @{}; Accounts = @{}; RootKeys = @(); Controllers = @('dc1'); ShareAccess = @{}; FileServerNodes = @{} }
    $directory.FileServer = @{ Administrators = @(); DomainRole = 3 }
    $directory.Addresses = @{ 'hv1.corp.example' = '192.0.2.11'; 'hv2.corp.example' = '192.0.2.12'; 'hv3.corp.example' = '192.0.2.13'; 'fs.corp.example' = '203.0.113.9' }
    [System.IO.File]::WriteAllText("$env:STAND_IN/folder-rights", '')
    foreach ($name in 'hv1', 'hv2', 'hv3') {
        $directory.Computers[$name] = @{ DistinguishedName = "CN=$name"; 'msDS-AllowedToDelegateTo' = @(); TrustedToAuthForDelegation = $false }
    }
}

# The machine's programs keep their state in the folder $env:MACHINE, which is also its SystemRoot.
function Reset-Machine([string] $Name = 'hv1') {
    $env:MACHINE = $env:SystemRoot = "$env:STAND_IN/$Name"
    if (Test-Path $env:MACHINE) { Remove-Item -LiteralPath $env:MACHINE -Recurse -Force }
    $null = [System.IO.Directory]::CreateDirectory($env:MACHINE)
    Copy-Item "$env:STAND_IN/System32" $env:MACHINE -Recurse
    $env:FAILING = $null
    $env:JAVA_HOME = 'C:\own'
    [EnvironmentStandIn]::Is64BitProcess = $true
    "$env:STAND_IN/records/records.jsonl" | Where-Object { Test-Path $_ } | ForEach-Object { Remove-Item -LiteralPath $_ }
    'changes', 'drover' | ForEach-Object { [System.IO.File]::WriteAllText("$env:STAND_IN/$_", '') }
    if (Test-Path $data) { Remove-Item -LiteralPath $data -Recurse -Force }
    $null = [System.IO.Directory]::CreateDirectory("$data/guard")
    Set-Content "$data/agent.yaml", "$data/guard/guard.lock" ''
    Set-Content "$env:MACHINE/rights.inf" '[Privilege Rights]', 'SeServiceLogonRight = *S-1-5-83-0' -Encoding Unicode
    Set-Content "$env:MACHINE/status.json" (@{ answeredBy = $Name; nodes = @(@{ name = $Name; state = 'Up' }) } | ConvertTo-Json)
    $global:machine = @{
        Version      = '10.0.20348'
        Sku          = 8
        S2DEnabled   = 0
        Computer     = @{ PartOfDomain = $true; DNSHostName = $Name.ToUpper(); Domain = 'corp.example' }
        Accounts     = @{
            'CORP\drover$' = 'S-1-5-21-1-2-3-4'; 'CORP\user' = 'S-1-5-21-1-2-3-5'; 'HV1\drover' = 'S-1-5-21-7-8-9-1'
            'NT AUTHORITY\NetworkService' = 'S-1-5-20'
        }
        Directory    = @{ 'msds-allowedtodelegateto' = @('cifs/hv2', 'cifs/hv2.corp.example'); useraccountcontrol = @(0x1001000) }
        Services     = @{
            vmms           = @{ Status = 'Running' }
            WinRM          = @{ Status = 'Stopped'; StartType = 'Manual' }
            'drover-agent' = @{ Status = 'Stopped'; StartType = 'Automatic'; ExitCode = 1077 }
        }
        Certificates = @{
            "Cert:\LocalMachine\Root\$issuer"   = @{}
            "Cert:\LocalMachine\My\$thumbprint" = @{
                DnsNameList          = @{ Unicode = 'HV1.corp.example' }, @{ Unicode = 'hv1' }
                EnhancedKeyUsageList = @(@{ ObjectId = '1.3.6.1.5.5.7.3.1' })
                HasPrivateKey        = $true
                Issuer               = $issuer
                NotAfter             = [datetime]::MaxValue
            }
        }
        WSMan        = @{ 'WSMan:\localhost\Listener\HTTP*' = @{ Transport = 'HTTP'; Address = '*' } }
        VMHost       = @{
            VirtualMachineMigrationEnabled = $false; VirtualMachineMigrationAuthenticationType = 'CredSSP'
            VirtualMachineMigrationPerformanceOption = 'Compression'; UseAnyNetworkForMigration = $false
            MaximumVirtualMachineMigrations = 2; MaximumStorageMigrations = 2; SupportedVmVersions = @('9.0', '10.0')
            LogicalProcessorCount = 8; MemoryCapacity = 64GB; NumaSpanningEnabled = $true
        }
        VmId         = '11111111-2222-3333-4444-555555555555'
        Variables    = @{ Path = '%SystemRoot%;C:\Tools' }
        Addresses    = @(
            @{ IPAddress = '198.51.100.11'; PrefixLength = 25; InterfaceIndex = 3 }
            @{ IPAddress = "192.0.2.1$($Name -replace '\D')"; PrefixLength = 24; InterfaceIndex = 7; HasGateway = $true }
            @{ IPAddress = '169.254.7.7'; PrefixLength = 16; InterfaceIndex = 9 }
            @{ IPAddress = '127.0.0.1'; PrefixLength = 8; InterfaceIndex = 1 }
        )
        Registry     = @{ PreshutdownOrder = 'DeviceInstall', 'vmms', 'UsoSvc', 'gpsvc', 'trustedinstaller' }
        Uptime = 0; OnSecond = $null; ControllerAt = 0; HasCachedLogon = $false; HasWrongPassword = $false
        Updates = @(); BlocksUpdates = $false; IsRemote = $false; IsUnattended = $false; ShareAnswers = @()
        Answer = 'y'; Rehearses = 'n'; IsDownloaded = $true; Networks = @(); Vms = @(); WindowsNodes = @()
        Rules = @{}; Acls = @{}; EventSources = @{}; Tasks = @{}; Members = @()
        Logon = $null; ChangeResult = 0; IsBusy = $false; IsPlanned = $false
    }
}

# Makes the machine a node of the Windows cluster WINCLUSTER, which has enabled live migration and left it at CredSSP.
function Join-WindowsCluster([string[]] $Nodes) {
    $machine.Services.ClusSvc = @{ Status = 'Running'; StartType = 'Automatic' }
    $machine.Registry.ClusterName = 'WINCLUSTER'
    $machine.WindowsNodes = $Nodes.ToUpper()
    $machine.VMHost.VirtualMachineMigrationEnabled = $true
}
