# shellcheck shell=bash
# Runs drover inspect from the package, with nothing installed.
# shellcheck source=deploy/windows/check/wine/common.sh
source "${BASH_SOURCE[0]%/*}/common.sh"
# For its Kerberos domain.
# shellcheck source=deploy/demo/inspect.sh
source "$root/deploy/demo/inspect.sh"

password='C:\ProgramData\Drover\the password'
modules=$(as_in_zip) || die "the modules of the zip are unknown"
# Wine is slow, and the time limit is not under test.
inspection() { DROVER_JAVA_OPTS=$modules drover inspect "$@" --limit 5m; }
reads_both() { # ARGUMENT...
    inspection "$@" -o json >"$work/report.log"
    is "$? $(json 'it.verdict + " " + it.hosts.map((host) => host.name)' <"$work/report.log")" '0 Healthy hv1,hv2'
}

# ---- Port 5985, where MIT's library checks the login and decrypts the messages

start_hosts --off --http --basic
secret='Büro 保守 & "more"'
echo "WORKGROUP:Administrator:$secret" >"$work/users"
for n in 1 2; do
    echo "127.0.0.1$n hv$n" >>"$work/names"
    NTLM_USER_FILE=$work/users "$root/deploy/testing/winrm_front.py" "${hosts[n]}" --address "127.0.0.1$n" --port 5985 \
        >>"$work/front$n.log" 2>&1 &
    disown
    prepare eventually grep listening "$work/front$n.log"
done
events() { cat "$work"/front?.log | grep -c "^$1"; } # PATTERN
account=(--user 'WORKGROUP\Administrator' --password-file "$password")

echo wrong >"$data/the password"
is_refused_once() {
    inspection hv1 hv2 "${account[@]}"
    is "exit code $?, $(events 'refused login') refused, $(events login) accepted" 'exit code 6, 1 refused, 0 accepted'
}
check "a wrong password is tried once for two hosts, and gives exit code 6" is_refused_once

truncate --size 0 "$work"/front?.log
printf '%s\r\n' "$secret" >"$data/the password"
check "the right one reads both hosts by their bare names" \
    reads_both hv1 hv2 "${account[@]}" --html 'C:\report 1.html' --record 'C:\answers.jsonl'
# NTLM's signature has 16 bytes.
is_sealed() { grep -m 1 '^unsealed 16 ' "$work/front1.log" && grep -m 1 '^unsealed 16 ' "$work/front2.log" && is "$(events refused)" 0; }
check "both got only messages that NTLM had encrypted" is_sealed
is_kept() { grep 'Healthy: 2 of 2 hosts' 'report 1.html' && drover inspect --replay 'C:\answers.jsonl' | grep '^Healthy: 2 of 2 hosts'; }
check "it has written a page, and reads its own recording" is_kept

# ---- HTTPS, with Basic and with Kerberos

end hyperv-hosts
rm -r "$work/hosts" "$work/hosts.json"
prepare start_domain
start_hosts --off --named --basic --keytab "$domain/hosts.keytab"
cat "$work/hosts/names" >>"$work/names"
cp "$work/hosts/tls/hosts.pem" .
https=("${hosts[@]}" --trusted-certificates 'C:\hosts.pem')
echo drover >"$data/the password"
check "it reads both hosts over HTTPS with Basic" reads_both "${https[@]}" --user drover --password-file "$password"
# Wine hands the calls of SSPI to MIT's library.
check "it does so with the current user's Kerberos ticket" reads_both "${https[@]}"
lacks_credentials() {
    KRB5CCNAME=FILE:$work/none inspection "${https[@]}" >"$work/report.log" 2>&1
    is $? 6 && grep 'Windows says 0x8009030E' "$work/report.log"
}
check "without a ticket, it names Windows' reason" lacks_credentials
echo "wine    ignores channel bindings, and lays out Kerberos' encrypted messages unlike Windows"
