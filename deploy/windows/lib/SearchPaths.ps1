# Puts the command and the module where every shell finds them, or takes them away again.

# An earlier package's folder would otherwise come first. It may have been deleted already.
function Test-PackageFolder {
    param([string] $Folder)

    $parent = $Folder -replace '[\\/](bin|windows)[\\/]?$'
    $parent -ne $Folder -and ($parent -in $root, [System.Environment]::GetEnvironmentVariable('DROVER_HOME', 'Machine') -or
        [System.IO.File]::Exists("$parent/bin/drover.cmd"))
}

function Set-SearchPath {
    [CmdletBinding(SupportsShouldProcess)]
    param([bool] $IsWanted)

    $folders = [ordered] @{ Path = Join-Path -Path $root -ChildPath 'bin'; PSModulePath = Join-Path -Path $root -ChildPath 'windows' }
    if (-not $PSCmdlet.ShouldProcess('PATH and PSModulePath', "$(if ($IsWanted) { 'add' } else { 'remove' }) $root")) {
        return
    }
    # Environment.SetEnvironmentVariable would replace the others' %SystemRoot% by its value.
    $key = [Microsoft.Win32.Registry]::LocalMachine.OpenSubKey('SYSTEM\CurrentControlSet\Control\Session Manager\Environment', $true)
    foreach ($name in $folders.Keys) {
        $present = @($key.GetValue($name, '', 'DoNotExpandEnvironmentNames') -split ';' | Where-Object { $_ })
        $wanted = @($present | Where-Object { ($IsWanted -and $_ -eq $folders[$name]) -or -not (Test-PackageFolder -Folder $_) })
        $wanted += @($folders[$name] | Where-Object { $IsWanted -and $_ -notin $wanted })
        if ("$wanted" -ne "$present") {
            $key.SetValue($name, $wanted -join ';', 'ExpandString')
        }
    }
    # This tells running programs, Explorer among them, to read the variables again.
    [System.Environment]::SetEnvironmentVariable('DROVER_HOME', $(if ($IsWanted) { $root } else { '' }), 'Machine')
    if ($IsWanted) {
        $env:PATH = "$($folders.Path)$([System.IO.Path]::PathSeparator)$env:PATH"
        $env:PSModulePath = "$($folders.PSModulePath)$([System.IO.Path]::PathSeparator)$env:PSModulePath"
    }
}
