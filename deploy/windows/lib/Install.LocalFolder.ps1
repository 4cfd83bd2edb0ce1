# Part of Install-Drover.ps1: the folder into which a drain copies VMs that are on local disks.

function Assert-LocalFolder {
    $volume = $localFolderWanted.Substring(0, 2)
    if ($Witness) {
        throw 'A witness runs no VMs, so it takes no -LocalFolder.'
    } elseif (-not (Test-Path -LiteralPath "$volume\")) {
        throw "This host has no volume $volume for -LocalFolder $localFolderWanted. Specify a folder on one of its own disks."
    } elseif (Test-Path -LiteralPath $ConfigPath) {
        $null = Get-TextWithHypervisorKey -Text ([System.IO.File]::ReadAllText($ConfigPath)) -Key 'localFolder' -Value $localFolderWanted
    }
}

# An existing installation keeps its behaviour, and is not asked again.
function Test-LocalFolderOffered {
    if (-not $makesNode -or $Witness -or $isForRolesOnly -or $installed) {
        return $false
    }
    -not (Test-ConfigurationLine -Pattern 'localFolder:')
}

# Returns the folder in which most of the VMs are.
function Get-UsualFolder {
    param([object[]] $Vm)

    $folders = $Vm | ForEach-Object {
        # A VM often has a folder of its own, which has its name.
        $folder = $_.Path.TrimEnd('\') -replace "\\$([regex]::Escape($_.Name))`$"
        if ($folder.Length -gt 2) { $folder } else { "$folder\VMs" }
    }
    @($folders | Group-Object | Sort-Object -Property 'Count' -Descending)[0].Name
}

# Returns the folder that the user accepts, or nothing. Copying disks can make a drain take hours, so it is never assumed.
function Request-LocalFolder {
    $vms = @(Get-VM | Where-Object { $_.Path -match '^[A-Z]:\\(?!ClusterStorage\\)' -and "$($_.ReplicationMode)" -in 'None', 'Primary' })
    if ($vms.Count -eq 0) {
        return
    }
    $folder = Get-UsualFolder -Vm $vms
    $question = "This host has VMs on its own disks. Let a drain copy such VMs to another host, and bring them here into ${folder}? [y/N]"
    if (-not $Force -and -not $WhatIfPreference -and (Read-Host -Prompt $question) -in 'y', 'yes') {
        return $folder
    }
    Write-Warning "A drain will not copy the VMs on this host's own disks. To allow that, run the installer on each host with: -LocalFolder '$($folder.Replace("'", "''"))'"
}

function Set-LocalFolder {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if (-not $PSCmdlet.ShouldProcess($ConfigPath, "set hypervisor.localFolder to $localFolderWanted")) {
        return
    }
    Update-Configuration -Text (Get-TextWithHypervisorKey -Text ([System.IO.File]::ReadAllText($ConfigPath)) -Key 'localFolder' -Value $localFolderWanted)
}
