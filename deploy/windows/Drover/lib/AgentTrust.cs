// In C# 5, for Windows PowerShell. A script block cannot do this, because TLS calls it on a thread without a runspace.
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;

namespace Drover
{
    public static class AgentTrust
    {
        // Accepts agents' certificates from these authorities, whatever their host names, as everywhere in Drover. A page
        // may also show the organisation's certificate, which the system has checked with its name.
        public static RemoteCertificateValidationCallback Of(X509Certificate2Collection authorities)
        {
            return (sender, presented, sent, errors) =>
            {
                if (presented == null) return false;
                if (errors == SslPolicyErrors.None) return true;
                var certificate = new X509Certificate2(presented);
                using (var chain = new X509Chain())
                {
                    chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
                    chain.ChainPolicy.VerificationFlags = X509VerificationFlags.AllowUnknownCertificateAuthority;
                    chain.ChainPolicy.ExtraStore.AddRange(authorities);
                    foreach (var element in sent.ChainElements) chain.ChainPolicy.ExtraStore.Add(element.Certificate);
                    if (!chain.Build(certificate)) return false;
                    // The flag above lets any root pass, so the root is compared here.
                    var root = chain.ChainElements[chain.ChainElements.Count - 1].Certificate;
                    foreach (var authority in authorities)
                    {
                        if (authority.Thumbprint == root.Thumbprint) return IsAgent(certificate);
                    }
                    return false;
                }
            };
        }

        private static bool IsAgent(X509Certificate2 certificate)
        {
            return Regex.IsMatch(certificate.Subject, "(^|, )OU=agent(,|$)", RegexOptions.IgnoreCase);
        }
    }
}
