// Logins to the cluster of SecuredClusterIT, by links and by the accounts of a Samba domain controller. See LoginSteps.java.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { ADDRESS, DOMAIN, PASSWORD, startDomain } from "./domain.js";
import { button, closeTab, confirm, drover, eventually, home, inspect, open, openTab, page, shows, visit } from "./driver.js";

let domain, origin;

async function logIn(user, password = PASSWORD) {
  await page.goto(origin + "/");
  await page.getByLabel("Domain account").fill(user);
  await page.getByLabel("Password").fill(password);
  await button("Log in").click();
}

async function logOut() {
  await button("Log out").click();
  await shows("h1", "Log in to Drover");
}

/** Calls the API as the page does, and returns the status. */
const post = (method, request) =>
  page.evaluate(
    async ([path, body]) => (await fetch(path, { method: "POST", headers: { "Content-Type": "application/json" }, body })).status,
    ["/api/v1/" + method, JSON.stringify(request)],
  );

/** Starts the domain controller and tells the cluster of it, unless an earlier test has. */
async function useDomain() {
  if (domain) return;
  domain = startDomain(join(home, "domain"), {
    "Night Shift": ["anna"],
    "Hyper-V Admins": ["Night Shift"],
    Helpdesk: ["vera"],
    Sales: ["otto"],
  });
  const settings = [`servers=${ADDRESS}`, `caFile=${domain.certificate}`, "administrators=Hyper-V Admins", "viewers=Helpdesk"];
  await eventually(async () => assert.ok((await drover("integration", "set", "domain", DOMAIN, ...settings)).effects));
  await eventually(async () => {
    await page.goto(origin + "/");
    assert.ok(await page.getByLabel("Domain account").isVisible());
  });
}

before(async () => {
  origin = "https://" + (await drover("status")).nodes[0].httpAddress;
  await openTab();
});

after(async () => {
  await domain?.stop();
  await closeTab();
});

test("a stranger learns how to get in, and wrong credentials get nothing", async () => {
  await useDomain();
  assert.equal((await page.goto(origin + "/")).status(), 401);
  await inspect("login");
  domain.tool("user", "create", "gone", PASSWORD);
  domain.tool("group", "addmembers", "Hyper-V Admins", "gone");
  domain.tool("user", "setexpiry", "gone", "--days=0");
  for (const [user, password, why] of [
    ["anna", "guess", "the name or the password is wrong"],
    ["nobody", PASSWORD, "the name or the password is wrong"],
    ["*)(cn=anna", PASSWORD, "the name or the password is wrong"],
    ["gone", PASSWORD, "the name or the password is wrong"],
    ["otto", PASSWORD, "in none of the groups"],
  ]) {
    await logIn(user, password);
    await shows("#refusal", why);
    assert.equal(await post("GetStatus", {}), 401);
  }
  await inspect("refused");
});

test("an administrator of the domain drains a host and logs out", async () => {
  await useDomain();
  await logIn("CORP\\Anna");
  await shows(".visitor", /anna@corp.example\s+administrator/);
  await open("Hosts");
  await button("Drain node2").click();
  await confirm("Drain");
  await shows(".operation", /Drain node2\s+completed.*anna@corp.example/s);
  await inspect("logged-in");
  const cookies = await page.context().cookies();
  await logOut();
  await page.context().addCookies(cookies);
  assert.equal(await post("GetStatus", {}), 401);
  const own = (await drover("events", "--limit", "1000")).filter((event) => event.actor === "anna@corp.example");
  assert.match(own.map((event) => event.text).join("\n"), /logs in to the web UI as administrator.*logs out of the web UI/s);
});

test("a viewer can change nothing, and is thrown out on request", async () => {
  await useDomain();
  await logIn("vera@corp.example");
  await shows(".visitor", "viewer");
  for (const [tab, content] of [
    ["Hosts", ".host"],
    ["VMs", "tbody tr"],
    ["Placement", "#racks"],
    ["Operations", ".operation"],
    ["Settings", ".settings summary"],
  ]) {
    await open(tab);
    await page.locator(content).first().waitFor();
    const controls = await page.locator("main").locator("button, [type=checkbox]").allTextContents();
    assert.deepEqual(controls, tab === "Settings" ? ["Download a backup"] : []);
  }
  assert.equal(await post("DrainNode", { node: "node1" }), 403);
  await drover("web-ui", "logout", "vera@corp.example", "--yes");
  await shows("h1", "Log in to Drover");
});

test("a link logs in once, and not after its time", async () => {
  const late = await drover("web-ui", "--for", "1s");
  const { url } = await drover("web-ui", "--as", "bob", "--role", "operator");
  await page.goto(url);
  await shows(".visitor", /bob\s+operator/);
  await logOut();
  await eventually(() => assert.ok(Date.now() > Date.parse(late.expires)));
  for (const stale of [url, late.url]) {
    await page.goto("about:blank");
    await page.goto(stale);
    await shows("#refusal", "used already, has expired");
  }
});

test("another site gets nothing from a browser that is logged in", async (context) => {
  await visit("node1");
  await shows(".visitor", "administrator");
  // Browsers send cookies to another port of the same host, so this is the closest that a foreign page can be.
  const site = createServer((request, response) => response.end("<title>Another site</title>")).listen(0, "127.0.0.1");
  context.after(() => site.close().closeAllConnections());
  await once(site, "listening");
  await page.goto(`http://127.0.0.1:${site.address().port}/`);
  for (const [path, request] of [
    ["/api/v1/Disarm", { method: "POST", body: "{}" }],
    ["/logout", { method: "POST" }],
  ]) {
    await page.evaluate(
      ([url, request]) => fetch(url, { ...request, mode: "no-cors", credentials: "include" }).catch(() => {}),
      [origin + path, request],
    );
  }
  await assert.rejects(page.evaluate((url) => fetch(url, { credentials: "include" }), origin + "/status.json"));
  await page.goto(origin + "/#settings");
  await shows("[aria-labelledby=automatic] .badge", "enabled");
});

test("without a domain controller, the web UI says to use a link", async () => {
  await useDomain();
  await page.context().clearCookies();
  await domain.stop();
  await logIn("anna");
  await shows("#refusal", "no domain controller is reachable");
});
