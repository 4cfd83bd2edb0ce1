# Part of Install-Drover.ps1: what -Workgroup adds. A run that fails half-way makes a new password and certificate.

# Creates the local user, or resets its password, and returns its SID. Only the service and WinRM get the password.
function Initialize-LocalAccount {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    $name = $ServiceAccount.Split('\')[1]
    if (-not $PSCmdlet.ShouldProcess($ServiceAccount, 'create, and keep administrator rights over the network')) {
        return '(new)'
    } elseif ($null -eq (Get-LocalUser -Name $name -ErrorAction SilentlyContinue)) {
        $null = New-LocalUser -Name $name -Password $ServicePassword -PasswordNeverExpires
    } else {
        Set-LocalUser -Name $name -Password $ServicePassword
    }
    $null = New-ItemProperty @tokenPolicy -PropertyType 'DWord' -Value 1 -Force
    Get-AccountSid
}

function Initialize-ClientCertificate {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if ($PSCmdlet.ShouldProcess($dataFolder, 'create a client certificate, and trust it on this host')) {
        New-ClientCertificate -Name 'drover' -NotAfter (Get-Date).AddYears(10)
    }
}

function Set-LoginConfiguration {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if ($PSCmdlet.ShouldProcess($ConfigPath, 'log in to WinRM with the client certificate')) {
        $stem = Join-Path -Path $dataFolder -ChildPath 'client'
        $text = [System.IO.File]::ReadAllText($ConfigPath)
        $settings = [ordered] @{ passwordFile = "$stem.password"; keyStore = "$stem.pfx"; authentication = 'certificate'; address = "${fullName}:5986" }
        foreach ($key in $settings.Keys) {
            $text = Get-TextWithHypervisorKey -Text $text -Key $key -Value $settings[$key]
        }
        Update-Configuration -Text $text
    }
}

# Without Kerberos, only Windows Server 2025 migrates VMs, and only in a workgroup cluster. Drover is useful without that.
function Enable-WorkgroupMigration {
    try {
        $null = Invoke-Drover -Argument 'host', 'setup', '--config', """$ConfigPath""", '--yes' -JavaHome $JavaHome -Failure 'Live migration was not set up'
        Invoke-Verification
    } catch {
        Write-Warning "VMs cannot be live migrated to or from this host. In a workgroup, that needs Windows Server 2025 and a workgroup cluster. $_"
    }
}
