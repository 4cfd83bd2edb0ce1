# Part of Test-DroverHost.ps1: prepares a host for the self-test, much as Install-Drover.ps1 -Workgroup does.

# What the host was like. Only administrators can write here, so no user can plant orders for the clean-up.
$journalFile = Join-Path -Path $env:SystemRoot -ChildPath "$testName.json"
$certificateAuth = 'WSMan:\localhost\Service\Auth\Certificate'
$clientSubject = "$testName@localhost"
# The installer's functions read this.
$ServiceAccount = "$env:COMPUTERNAME\$testName"

function Read-Original {
    $values = @{}
    if (Test-Path -LiteralPath $journalFile) {
        foreach ($property in (ConvertFrom-Json -InputObject ([System.IO.File]::ReadAllText($journalFile))).PSObject.Properties) {
            $values[$property.Name] = $property.Value
        }
    }
    $values
}

# Call this before the change, so that the clean-up works wherever the test is interrupted.
function Save-Original {
    param([string] $Name, $Value)

    $values = Read-Original
    $values[$Name] = $Value
    [System.IO.File]::WriteAllText("$journalFile.new", (ConvertTo-Json -InputObject $values -Depth 5))
    if (Test-Path -LiteralPath $journalFile) {
        [System.IO.File]::Replace("$journalFile.new", $journalFile, [NullString]::Value)
    } else {
        [System.IO.File]::Move("$journalFile.new", $journalFile)
    }
}

function New-TestGuardian {
    $null = Get-Command -Name 'New-HgsGuardian'
    Save-Original -Name 'Guardian' -Value $testName
    $null = New-HgsGuardian -Name $testName -GenerateCertificates
}

# LoopbackShareChecks.java uses it through localhost.
function New-TestShare {
    $folder = [System.IO.Directory]::CreateDirectory((Join-Path -Path $vmFolder -ChildPath 'share')).FullName
    Save-Original -Name 'Share' -Value $testName
    $null = New-SmbShare -Name $testName -Path $folder -FullAccess ([System.Security.Principal.WindowsIdentity]::GetCurrent().Name) -Temporary
}

function Save-WinRmOriginal {
    $winRm = Get-Service -Name 'WinRM'
    Save-Original -Name 'WinRmService' -Value @{ StartType = "$($winRm.StartType)"; Status = "$($winRm.Status)" }
    Enable-WinRm
    $listeners = @(foreach ($listener in @(Get-Listener)) {
            $settings = @{ Thumbprint = $listener.Thumbprint }
            foreach ($setting in 'Address', 'Hostname', 'Port', 'Enabled', 'URLPrefix') {
                $settings[$setting] = "$((Get-Item -Path "$($listener.Path)\$setting").Value)"
            }
            $settings
        })
    Save-Original -Name 'WinRmSettings' -Value @{ Listeners = $listeners; CertificateAuth = "$((Get-Item -Path $certificateAuth).Value)" }
}

# Adds the installer's parameters to $Installation.
function Initialize-TestHost {
    param([hashtable] $Installation)

    Save-Original -Name 'EventLog' -Value @{ HadSource = [System.Diagnostics.EventLog]::SourceExists('Drover'); HadKey = Test-Path -LiteralPath $hypervLogKey }
    Save-WinRmOriginal
    Save-Original -Name 'TokenPolicy' -Value "$(Get-ItemProperty @tokenPolicy -ErrorAction SilentlyContinue | ForEach-Object { $_.LocalAccountTokenFilterPolicy })"
    $null = New-ItemProperty @tokenPolicy -PropertyType 'DWord' -Value 1 -Force

    $Installation.ServiceAccount = $ServiceAccount
    $Installation.ServicePassword = ConvertTo-SecureString -String (New-RandomPassword) -AsPlainText -Force
    # The account expires even if nobody cleans up.
    $user = New-LocalUser -Name $testName -Password $Installation.ServicePassword -AccountExpires (Get-Date).AddDays(2) -PasswordNeverExpires
    Save-Original -Name 'Sid' -Value "$($user.SID)"
    Protect-DataFolder -Sid "$($user.SID)"

    $computer = Get-CimInstance -ClassName 'Win32_ComputerSystem'
    $hostName = $computer.DNSHostName.ToLowerInvariant()
    $Installation.CertificateThumbprint = New-HostCertificate -FullName $hostName
    Save-Original -Name 'HostCertificate' -Value $Installation.CertificateThumbprint
    $Installation.ClientCertificateIssuer = New-ClientCertificate -Name $testName -NotAfter (Get-Date).AddDays(1)
    $Installation.ClientCertificateSubject = $clientSubject
    $Installation.RemoteAddress = '127.0.0.1'
    $Installation.IgnoreDomain = $true

    $null = [System.IO.Directory]::CreateDirectory($vmFolder)
    Invoke-TestPart -Part 'CONFIGURE'
    # The section "hypervisor" is the last one.
    $keys = "address: '${hostName}:5986'", 'authentication: certificate', 'keyStore: client.pfx', 'passwordFile: client.password', "folders: ['$vmFolder']"
    [System.IO.File]::AppendAllText($testConfig, "`n  $($keys -join "`n  ")`n")
}
