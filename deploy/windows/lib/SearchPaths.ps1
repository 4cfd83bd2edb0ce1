# Puts the command and the module where every shell finds them, or takes them away again.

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
        if (($folders[$name] -in $present) -ne $IsWanted) {
            $wanted = @($present -ne $folders[$name]) + @($folders[$name] | Where-Object { $IsWanted })
            $key.SetValue($name, $wanted -join ';', 'ExpandString')
        }
    }
    # This tells running programs, Explorer among them, to read the variables again.
    [System.Environment]::SetEnvironmentVariable('DROVER_HOME', $(if ($IsWanted) { $root } else { '' }), 'Machine')
    if ($IsWanted) {
        $env:PATH += "$([System.IO.Path]::PathSeparator)$($folders.Path)"
        $env:PSModulePath += "$([System.IO.Path]::PathSeparator)$($folders.PSModulePath)"
    }
}
