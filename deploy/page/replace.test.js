// A dead host of SecuredClusterIT is replaced from the web UI. HostReplacementSteps.java makes the VMs, and runs these in order.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { button, closeTab, confirm, drover, field, inspect, journey, open, openTab, page, screenshot, shows, visit } from "./driver.js";

const dead = process.env.DOOMED;
let token;

const remainingVms = () => page.locator("dialog td:first-child").allInnerTexts();

before(async () => {
  await openTab();
  await visit("node1");
});

after(closeTab);

test("several VMs are added at once", async () => {
  await shows("#figures", "5 unclustered");
  await open("Discover");
  await page.getByLabel("Select template").waitFor();
  await page.getByLabel("Select all").check();
  await page.getByLabel("Select template").uncheck();
  await inspect("discover");
  await button("Add 6 VMs").click();
  await page.locator("dialog tbody tr").nth(5).waitFor();
  await inspect("add-several");
  await confirm("Add");
  await open("Hosts");
  await shows("#verdict", "No problems. 7 VMs highly available, 1 without failover, 1 off");
  await shows("#figures", "8 of 9 VMs running");
  await shows("[aria-labelledby=votes]", "3 of 3");
  await screenshot("overview");
});

test("the preview of a maintenance window names the VM that blocks a drain", async () => {
  await open("Operations");
  await button("Set the maintenance window").click();
  await field("Day").selectOption("Tuesday");
  await field("Repeat").selectOption("2nd");
  await field("Offset in days").selectOption("4");
  await field("Time zone").selectOption("Europe/Berlin");
  await shows("dialog .preview", new RegExp(`02:00 CES?T.*${dead}.*cad`, "s"));
  await screenshot("maintenance-window");
  await button("Close").click();
});

test("a running host is not evicted, and the VMs that are off there are listed", async () => {
  await open("Hosts");
  await open(dead);
  await button(`Evict ${dead}`).click();
  await shows("dialog .refusal", "the node is not down");
  assert.deepEqual(await remainingVms(), ["archive", "template"]);
  await button("Close").click();
});

test("a dead host keeps its events, and only the VM that was fenced has an outage", async () => {
  await open("Hosts");
  await open(dead);
  await page.getByRole("region", { name: "List of VMs" }).getByRole("link", { name: "web" }).waitFor();
  await journey("crash", dead);
  await shows("#problems", `${dead} is down`);
  await page.getByRole("region", { name: "List of VMs" }).getByRole("link", { name: "web" }).waitFor({ state: "detached" });
  await shows("[aria-labelledby=history] tbody", "cad");
  await inspect("dead-host");
  await open("Uptime");
  await shows("[aria-labelledby=outages] tr", /web.*unplanned/s);
  await shows("[aria-label='Uptime of each VM'] tr:has(.strip .bad)", "web");
  // No lease stops cad, so it may still be running.
  assert.equal(await page.locator("[aria-labelledby=outages] tr", { hasText: "cad" }).count(), 0);
  await inspect("downtime");
  await screenshot("uptime");
  await open("Hosts");
  await shows(".failover", "1 VM is running again");
  await shows(`.host.bad[data-node=${dead}]`, "cad");
  await screenshot("host-down");
});

test("the dead host is replaced once its power-off is confirmed", async () => {
  await assert.rejects(drover("node", "replace", dead, "--dry-run"), /confirm-dead/);
  await open(dead);
  await button(`Replace ${dead}`).click();
  await field("Name of the new host").fill("node4");
  await shows("dialog li", "Create a join token for node4");
  // If the dead host led ZooKeeper, a new coordinator has begun, which has never heard of its unclustered VM that is off.
  const remaining = await remainingVms();
  const knowsTemplate = remaining.includes("template");
  assert.deepEqual(remaining, knowsTemplate ? ["archive", "cad", "template"] : ["archive", "cad"]);
  await field("How you verified the power-off").fill("power cables pulled");
  assert.ok(await button("Replace").isDisabled());
  await field(`${dead} is powered off and will stay off`).check();
  await inspect("replace");
  await screenshot("replace-host");
  assert.ok(await page.getByRole("region", { name: "Remaining VMs" }).evaluate((list) => list.clientHeight >= list.scrollHeight));
  const removal = page.waitForRequest("**/RemoveNode");
  await button("Replace").click();
  token = await field("Join token").inputValue();
  assert.ok((await removal).postDataJSON().force || !knowsTemplate, "the plan's option for unclustered VMs");
  await inspect("replaced");
  await button("Close").click();
  await shows("main", `The cluster has no host named ${dead}`);
  const certificates = (await drover("certs", "list")).filter(({ name }) => name === dead);
  assert.ok(certificates.length > 0 && certificates.every(({ revoked }) => revoked));
});

test("the new host joins with the token, and the advice for the lost VM works", async () => {
  await journey("join", token);
  await open("Hosts");
  await page.locator(".host[data-node=node4][data-state=Up]").waitFor();
  await shows("#problems", /If it is lost with its host:\s*Remove/);
  await drover("vm", "remove", "cad", "--yes");
  await shows("#figures", /^\s*3 nodes in service · 7 of 8 VMs running/);
});
