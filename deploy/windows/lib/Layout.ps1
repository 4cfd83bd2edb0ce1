# Paths and names that the scripts must agree on.

$root = Split-Path -Path (Split-Path -Path $PSScriptRoot -Parent) -Parent
$procrun = Join-Path -Path $root -ChildPath 'bin\prunsrv.exe'
$dataFolder = Join-Path -Path $env:ProgramData -ChildPath 'Drover'
# The name that 'drover service install' gives it.
$serviceName = 'drover-agent'
$firewallRules = [ordered] @{ Agent = 'Drover-Agent'; WebUi = 'Drover-WebUI'; WinRm = 'Drover-WinRM-HTTPS'; Migration = 'Drover-Migration' }
