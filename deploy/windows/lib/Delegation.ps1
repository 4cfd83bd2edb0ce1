# Reads delegation settings from Active Directory for Install-Drover.ps1 and Test-DroverHost.ps1.

function Find-ComputerAccount {
    param([string] $Filter)

    $searcher = [adsisearcher] "(&(objectCategory=computer)($Filter))"
    $searcher.PropertiesToLoad.AddRange(@('msDS-AllowedToDelegateTo', 'userAccountControl'))
    $searcher.FindOne()
}

function Test-ProtocolTransition {
    param($Account)

    # TRUSTED_TO_AUTH_FOR_DELEGATION: "use any authentication protocol".
    ([int] $Account.Properties['useraccountcontrol'][0] -band 0x1000000) -ne 0
}
