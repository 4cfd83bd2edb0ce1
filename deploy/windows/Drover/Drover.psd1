@{
    RootModule           = 'Drover.psm1'
    ModuleVersion        = '0.3.0'
    GUID                 = 'a0ce0d91-3339-4172-b11c-51b48c2909a0'
    Author               = 'The Drover project'
    Description          = 'Shows and operates a Drover cluster through the HTTP API of its agents.'
    PowerShellVersion    = '5.1'
    CompatiblePSEditions = @('Desktop', 'Core')
    FormatsToProcess     = @('Drover.Format.ps1xml')
    CmdletsToExport      = @()
    AliasesToExport      = @()
    FunctionsToExport    = @(
        'Connect-DroverCluster'
        'Get-DroverCluster'
        'Get-DroverEvent'
        'Get-DroverNode'
        'Get-DroverOperation'
        'Get-DroverVM'
        'Move-DroverVM'
        'Resume-DroverNode'
        'Start-DroverVM'
        'Stop-DroverVM'
        'Suspend-DroverNode'
    )
}
