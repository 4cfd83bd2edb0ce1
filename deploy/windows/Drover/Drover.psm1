# For Windows PowerShell 5.1 and PowerShell 7. There is no strict mode, because the API leaves absent fields out.

. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Certificates.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Connection.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Remedies.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Reading.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Times.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Operations.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Changing.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Vms.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Replicas.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Settings.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Integrations.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Cluster.ps1')
