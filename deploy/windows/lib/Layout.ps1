# Paths and names that Install-Drover.ps1 and Uninstall-Drover.ps1 must agree on.

$scriptFolder = Split-Path -Path $PSScriptRoot -Parent
$root = Split-Path -Path $scriptFolder -Parent
$procrun = Join-Path -Path $root -ChildPath 'bin\prunsrv.exe'
$dataFolder = Join-Path -Path $env:ProgramData -ChildPath 'Drover'
$logFolder = Join-Path -Path $dataFolder -ChildPath 'logs'
# Must match Name in drover-agent.psd1.
$serviceName = 'drover-agent'
$firewallRules = [ordered] @{ Agent = 'Drover-Agent'; WinRm = 'Drover-WinRM-HTTPS'; Migration = 'Drover-Migration' }
