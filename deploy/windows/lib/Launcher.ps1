# Runs the package's drover command for Install-Drover.ps1 and Initialize-DroverDomain.ps1.

# Returns the output. With -Failure, an exit code other than 0 is an error that begins with that text.
# The command's notes are for people who type it, so they are shown only with that error.
# The launcher is a batch file. PowerShell quotes only arguments with spaces, and cmd.exe would end a path at "&", so
# callers put paths in quotes.
function Invoke-Drover {
    param([string[]] $Argument, [string] $JavaHome, [string] $Failure, [string] $Package = $root)

    $launcher = Join-Path -Path $Package -ChildPath 'bin\drover.cmd'
    $ownJavaHome = $env:JAVA_HOME
    try {
        if ($JavaHome) {
            $env:JAVA_HOME = $JavaHome.TrimEnd('\')
        }
        # In a remote session, whatever a program writes to its error stream would otherwise end the script.
        $ErrorActionPreference = 'Continue'
        $lines = @(& $launcher @Argument 2>&1)
    } catch {
        throw "$launcher could not be run. Unpack the whole zip, and run this script from its folder windows. $_"
    } finally {
        $env:JAVA_HOME = $ownJavaHome
    }
    $notes = @($lines | Where-Object { $_ -is [System.Management.Automation.ErrorRecord] } | ForEach-Object { "$_" })
    $output = @($lines | Where-Object { $_ -is [string] })
    if ($Failure -and $LASTEXITCODE -ne 0) {
        throw ((@("$Failure (drover exited with $LASTEXITCODE).") + $output + $notes) -join "`n")
    }
    $notes -like 'drover: warning: *' | ForEach-Object { Write-Warning $_ }
    $output
}
