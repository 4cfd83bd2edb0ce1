package io.drover.hyperv.smb;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes a computer's account in the user names that file servers report. */
public final class ComputerAccounts {
    private static final Pattern ACCOUNT = Pattern.compile("(?:[^\\\\+]+[\\\\+])?([^\\\\+@]+)\\$(?:@.+)?");

    private ComputerAccounts() {}

    /**
     * Accepts {@code HV1$} and {@code CORP\HV1$}. Samba reports the Unix name, which can also be {@code CORP+hv1$} or
     * {@code hv1$@corp.example}.
     */
    public static boolean matches(String user, String computer) {
        Matcher account = ACCOUNT.matcher(user);
        return account.matches() && account.group(1).equalsIgnoreCase(computer);
    }
}
