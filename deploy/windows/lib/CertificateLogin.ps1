# Makes what an agent needs to log in to WinRM without Kerberos, for Install-Drover.ps1 -Workgroup and the self-test.

$tokenPolicy = @{ Path = 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Policies\System'; Name = 'LocalAccountTokenFilterPolicy' }

# The suffix satisfies any complexity policy.
function New-RandomPassword {
    $bytes = [byte[]]::new(24)
    [System.Security.Cryptography.RandomNumberGenerator]::Create().GetBytes($bytes)
    [System.Convert]::ToBase64String($bytes) + 'aA1-'
}

# Writes client.pfx and its password into the data folder, which must be protected, and returns the thumbprint.
function New-ClientCertificate {
    param([string] $Name, [datetime] $NotAfter)

    $clientAuthentication = '2.5.29.37={text}1.3.6.1.5.5.7.3.2'
    $principalName = "2.5.29.17={text}upn=$Name@localhost"
    $certificate = New-SelfSignedCertificate -Type 'Custom' -Subject "CN=$Name" -TextExtension $clientAuthentication, $principalName `
        -KeyAlgorithm 'RSA' -KeyLength 2048 -KeyUsage 'DigitalSignature' -CertStoreLocation 'Cert:\LocalMachine\My' -NotAfter $NotAfter
    $stem = Join-Path -Path $dataFolder -ChildPath 'client'
    $secret = New-RandomPassword
    [System.IO.File]::WriteAllText("$stem.password", $secret)
    $null = Export-PfxCertificate -Cert $certificate -FilePath "$stem.pfx" -Password (ConvertTo-SecureString -String $secret -AsPlainText -Force)
    [System.IO.File]::WriteAllBytes("$stem.cer", $certificate.RawData)
    foreach ($store in 'Root', 'TrustedPeople') {
        $null = Import-Certificate -FilePath "$stem.cer" -CertStoreLocation "Cert:\LocalMachine\$store"
    }
    $certificate.Thumbprint
}
