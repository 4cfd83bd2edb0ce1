// The web UI of two nodes of a Windows failover cluster. WindowsClusterIT runs these tests, and arranges the faults that they show.
import assert from "node:assert/strict";
import { after, before, beforeEach, test } from "node:test";
import { button, closeTab, confirm, eventually, inspect, journey, open, openTab, page, screenshot, shows, visit } from "./driver.js";
import { emulate } from "./estate.js";

const SOUND = "No problems. 4 roles protected by Windows.";

const vmsOnCard = (node) => page.locator(`.host[data-node=${node}] .vm b`).allInnerTexts();
const showsRoles = (node, names) => eventually(async () => assert.deepEqual(await vmsOnCard(node), names));
const buttons = () => page.locator("main button").allInnerTexts();

async function assertNothingIsCalledUnprotected() {
  assert.doesNotMatch(await page.locator("main").innerText(), /not highly available|without failover|cannot tolerate|unclustered/i);
}

before(async () => {
  await openTab();
  await visit("node1");
  // Escape would stop the page that a login is still loading.
  await shows(".contact", "Connected to node1");
});

beforeEach(async () => {
  // A test that has failed may have left its dialog open.
  await page.keyboard.press("Escape");
  await open("Hosts");
});

after(closeTab);

test("a sound Windows cluster is green, and its roles are on their hosts", async () => {
  await shows(".verdict.good #verdict", SOUND);
  await shows("#figures", "· 4 VMs running");
  await showsRoles("node1", ["DC01", "SQL01"]);
  await shows("[data-node=node2] .role", "Dev_Test");
  assert.equal(await page.locator(".host.good .role.good").count(), 4);
  assert.equal(await page.locator(".host .empty").count(), 0);
  await shows("[aria-label='Cluster Shared Volumes']", /free of.*online/s);
  await shows("[aria-label='Quorum and networks'] li", /witness.*online/s);
  await assertNothingIsCalledUnprotected();
  assert.doesNotMatch(await page.locator("main").innerText(), /voter|\blease|fenc/i);
  await inspect("windows-sound");
  await screenshot("windows-cluster");
});

test("the other views and a drain's preview leave the roles to Windows", async () => {
  await button("Drain node1").click();
  await shows("dialog .preview", /DC01.*SQL01/s);
  await inspect("windows-drain");
  await button("Close").click();
  for (const [view, text] of Object.entries({
    VMs: "by Windows",
    Discover: "Windows fails it over",
    Capacity: "No VM depends on",
  })) {
    await open(view);
    await shows("main", text);
    await assertNothingIsCalledUnprotected();
  }
});

test("all roles are monitored, and one that is added is still shown once", async () => {
  await open("Discover");
  await button("Add ERP").click();
  await confirm("Add");
  await open("Hosts");
  await open("node2");
  await shows("[aria-labelledby=roles] tr", /ERP.*online/s);
  assert.equal(await page.locator("[aria-labelledby=roles] tbody tr").count(), 2);
  assert.equal(await page.locator("[aria-labelledby=guests]").count(), 0);
  await inspect("windows-host");
  await open("Hosts");
  await eventually(async () => assert.equal(await page.locator(".role a").count(), 4));
  await shows(".verdict.good #verdict", SOUND);
  await shows("#figures", "· 4 VMs running");
});

test("a monitored role has no button that starts or stops it", async () => {
  await open("VMs");
  await shows("td[data-label='Fails over']", "by Windows");
  await page.getByLabel("Select all").check();
  await button("Change 4 VMs").waitFor();
  assert.deepEqual(await buttons(), ["Change", "Remove"]);
  await open("SQL01");
  await shows("dl", /Fails over\s*by Windows/);
  await button("Change SQL01").waitFor();
  assert.deepEqual(await buttons(), ["Migrate", "Change", "Remove", "Download .rdp file"]);
  await assertNothingIsCalledUnprotected();
  await inspect("windows-role");
});

test("a role is live migrated, and the operation lists it", async () => {
  await open("VMs");
  await open("SQL01");
  await button("Migrate SQL01").click();
  await page.getByLabel("Destination").selectOption("node2");
  await confirm("Migrate");
  await open("Operations");
  await shows("article.card tbody tr", /SQL01 Windows role.*done.*node1 → node2/is);
  await open("Hosts");
  await shows("[data-node=node2] .role", "SQL01");
});

test("a good update leaves the cluster green, and its past without an outage", async () => {
  await shows(".verdict.good #verdict", SOUND);
  await inspect("windows-updated");
  await open("Incidents");
  await shows("main", "The event history contains no incident.");
  await inspect("windows-updated-incidents");
  await open("Uptime");
  await shows("main", /All 4 VMs.*No outages\./s);
  await inspect("windows-updated-uptime");
});

test("a failed role is a problem, and stays on its host", async () => {
  await shows("#problems li", /SQL01.* has failed.*Failover Cluster Manager/s);
  await shows("[data-node=node1] .role.bad", /SQL01\s+failed/);
  assert.equal(await page.locator("#problems li", { hasText: /SQL01.* has failed/ }).count(), 1);
  assert.equal(await page.locator(".unplaced").count(), 0);
});

test("a repair is shown with its progress, and no host can be emptied meanwhile", async () => {
  await shows("[aria-label=Storage] li", /repair.*left of/s);
  await open("node1");
  await shows("dl", /Can be emptied\s*no.*lacks redundancy/s);
});

test("the failed witness of two nodes is critical, and no role is called protected", async () => {
  await shows("#problems li", /witness of .* has failed/);
  assert.doesNotMatch(await page.locator(".verdict.bad #verdict").innerText(), /protected/);
  await shows("[aria-label='Quorum and networks'] li", /witness.*not online/s);
  assert.equal(await page.locator("[aria-label='Quorum and networks'] li", { hasText: "witness" }).count(), 1);
  await inspect("windows-faults");
  await open("Capacity");
  await shows("[aria-labelledby=of-roles] tr", /hv1.*no.*witness/is);
  await inspect("windows-faults-capacity");
});

test("the survivor of two hosts has no coordinator, and still shows the dead node and the roles", async () => {
  await shows(".verdict.good #verdict", "No problems");
  const roles = [...(await vmsOnCard("node1")), ...(await vmsOnCard("node2"))];
  await journey("crash", "node2");
  await shows("[data-node=node2] .role.warn", "awaiting failover");
  // Windows would wait for four minutes. No real node is given up within ten seconds.
  await emulate("cluster", { resiliency: 15 });
  await shows("#verdict", "Drover has no coordinator. Windows still fails over its roles.");
  await shows("[aria-label=Failover]", /Windows restarted \d roles.*Now running on node1: .*ERP/s);
  await eventually(async () => assert.deepEqual((await vmsOnCard("node1")).toSorted(), roles.toSorted()));
  await showsRoles("node2", []);
  await shows(".host.bad[data-node=node2]", "down in Windows");
  await shows("#problems b", "node2 is");
  await shows(".host.good[data-node=node1] .badge", "up");
  assert.deepEqual(await buttons(), ["Dismiss"]);
  await assertNothingIsCalledUnprotected();
  await inspect("windows-survivor");
});

test("the survivor tells the incident", async () => {
  await open("View incident");
  await shows("[aria-labelledby=summary]", "ERP");
  await shows("[aria-labelledby=summary] dl", /Windows\s*\d roles went down with node2/);
  await inspect("windows-incident");
  await open("Uptime");
  await shows("main", /ERP.*its host failed/s);
  await inspect("windows-uptime");
});

test("without its witness too, the survivor says that all roles are off", async () => {
  await open("Hosts");
  await emulate("cluster/witness", { state: "failed" });
  await shows(".verdict.bad #verdict", /roles are off/);
  await inspect("windows-stopped");
  assert.doesNotMatch(await page.locator("main").innerText(), /start pending/i);
  await open("Incidents");
  await shows("[aria-labelledby=summary]", /Windows cluster stopped.*DC01.*still down/s);
  await inspect("windows-stopped-incident");
  await open("Uptime");
  await shows("main", "its Windows cluster had stopped");
  await inspect("windows-stopped-uptime");
});
