<#
.SYNOPSIS
Unpacks the Windows zip, inspects this machine, and runs the self-test without asking. Meant for a disposable machine,
such as a CI runner.

.DESCRIPTION
Exits with the self-test's code, or with 1 if only the inspection failed. The unpacked folder stays.

.PARAMETER Zip
The zip. A wildcard must match exactly one file.

.PARAMETER Destination
Where to unpack it. The installer needs a folder that only administrators may write to.

.PARAMETER SummaryFile
A Markdown file to which the result table is appended, also after a failure.
#>
[CmdletBinding()]
param(
    [Parameter(Mandatory)] [string] $OutputFolder,
    [string] $Zip = 'target/drover-*-windows.zip',
    [string] $Destination = $env:ProgramFiles,
    [string] $SummaryFile
)
$ErrorActionPreference = 'Stop'
# The progress bar makes Expand-Archive very slow in Windows PowerShell.
$ProgressPreference = 'SilentlyContinue'

$found = @(Get-Item -Path $Zip)
if ($found.Count -ne 1) {
    throw "$Zip matches $($found.Count) files; expected one. Build it: mvn -Pquick -Pwindows-zip -pl daemon -am package"
}
Expand-Archive -LiteralPath $found[0].FullName -DestinationPath $Destination
$unpacked = Join-Path $Destination ($found[0].BaseName -replace '-windows$')
$output = (New-Item -ItemType Directory -Path $OutputFolder -Force).FullName

# This comes first, because the self-test changes WinRM. A failure here must not hide the self-test's results.
$inspected = $true
try {
    & (Join-Path $PSScriptRoot 'Test-Logins.ps1') -Drover (Join-Path $unpacked 'bin/drover.cmd') -OutputFolder $output
} catch {
    $inspected = $false
    Write-Host "FAILED  $_"
}

# A process of its own always has an exit code, and does not inherit this script's preferences.
$shell = (Get-Process -Id $PID).Path
& $shell -NoProfile -File (Join-Path $unpacked 'windows/Test-DroverHost.ps1') -SelfTest -Force -OutputFolder $output
$code = $LASTEXITCODE

$report = Join-Path $output 'report.md'
if ($SummaryFile -and (Test-Path -LiteralPath $report)) {
    [IO.File]::AppendAllText($SummaryFile, [IO.File]::ReadAllText($report))
}
if ($code -eq 0 -and -not $inspected) {
    exit 1
}
exit $code
