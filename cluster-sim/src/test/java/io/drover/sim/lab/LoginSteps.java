package io.drover.sim.lab;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Logins to the web UI, in a real browser. */
interface LoginSteps extends SecuredSteps {
    @Test
    default void aLinkLogsInOnceAndAnotherSiteCannotUseTheLogin() throws IOException, InterruptedException {
        Browser.of(cluster(), "login.test.js")
                .passes(
                        "a link logs in once, and not after its time",
                        "another site gets nothing from a browser that is logged in");
    }

    /** These share one Samba domain controller, which takes long to set up. */
    @Test
    @Tag("long")
    default void accountsOfADomainGetTheRolesOfTheirGroups() throws IOException, InterruptedException {
        Browser.of(cluster(), "login.test.js")
                .passes(
                        "a stranger learns how to get in, and wrong credentials get nothing",
                        "an administrator of the domain drains a host and logs out",
                        "a viewer can change nothing, and is thrown out on request",
                        "without a domain controller, the web UI says to use a link");
    }
}
