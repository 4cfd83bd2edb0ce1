// Emulated Hyper-V hosts form a Windows failover cluster, and one of them dies: first one of three, then one of two. The tests run in order.
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { after, before, test } from "node:test";
import {
  CLUSTER,
  button,
  cleanUp,
  complaints,
  confirm,
  drover,
  inspect,
  killNode,
  killZooKeeper,
  open,
  openTab,
  page,
  screenshot,
  shows,
  startCluster,
  eventually,
} from "./driver.js";
import { emulate } from "./estate.js";

/** Each host's roles. Drover's name for Dev/Test differs from that in Hyper-V. */
const ROLES = { hv1: ["DC01", "Files", "SQL01"], hv2: ["DC02", "ERP"], hv3: ["Dev/Test"] };

/** How long Windows waits before it fails over the roles of a dead node. That is the time for reading the page. */
const RESILIENCY_SECONDS = 45;

const card = (node) => page.locator(`.host[data-node=${node}]`);
const vmsOnCard = (node) => card(node).locator(".vm b").allInnerTexts();
const showsRoles = (node, names) => eventually(async () => assert.deepEqual(await vmsOnCard(node), names));
const buttons = () => page.locator("main button").allInnerTexts();

async function assertNothingIsCalledUnprotected() {
  assert.doesNotMatch(await page.locator("main").innerText(), /not highly available|without failover|cannot tolerate|unclustered/i);
}

/** Windows gets a witness, and Drover none. */
async function startWindowsCluster(hosts) {
  const pages = await startCluster(`--nodes=${hosts.length}`, "--hypervisor=hyperv-emulated", "--vms=0", "--windows-cluster");
  await emulate("cluster", { resiliency: RESILIENCY_SECONDS, version: "s2d-2022", repair: 1 });
  for (const host of hosts) {
    for (const vm of ROLES[host]) {
      await emulate("vm/create", { vm, host, mib: 2048, folder: `C:\\ClusterStorage\\Volume1\\${vm.replace("/", "-")}` });
      await emulate("cluster/role", { vm });
    }
  }
  await page.goto(pages[0]);
}

async function cutPower() {
  await killNode("node2");
  killZooKeeper("node2");
  await emulate("power-off", { host: "hv2" });
}

before(async () => {
  await openTab();
  await startWindowsCluster(["hv1", "hv2", "hv3"]);
});

after(cleanUp);

test("a sound Windows cluster is green, and its roles are on their hosts", async () => {
  await shows(".verdict.good #verdict", "No problems. 6 roles protected by Windows.");
  await shows("#figures", "· 6 VMs running");
  await showsRoles("node1", ROLES.hv1);
  await showsRoles("node2", ROLES.hv2);
  await shows("[data-node=node3] .role", "Dev_Test");
  assert.equal(await page.locator(".host.good .role.good").count(), 6);
  assert.equal(await page.locator(".host .empty").count(), 0);
  await shows("[aria-label='Cluster Shared Volumes']", /free of.*online/s);
  await shows("[aria-label='Quorum and networks'] li", /witness.*online/s);
  await shows("[aria-label=Storage] li", /virtual disk.*healthy/s);
  await assertNothingIsCalledUnprotected();
  assert.doesNotMatch(await page.locator("main").innerText(), /voter|\blease|fenc/i);
  await inspect("windows-sound");
});

test("the other views and a drain's preview leave the roles to Windows", async () => {
  await button("Drain node1").click();
  await shows("dialog .preview", /DC01.*chosen by Windows.*Files.*SQL01/s);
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
    await inspect("windows-" + view.toLowerCase());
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
  await eventually(async () => assert.equal(await page.locator(".role a").count(), 6));
  await shows(".verdict.good #verdict", "No problems. 6 roles protected by Windows.");
  await shows("#figures", "· 6 VMs running");
  await showsRoles("node1", ROLES.hv1);
});

test("a monitored role has no button that starts or stops it", async () => {
  await open("VMs");
  await shows("td[data-label='Fails over']", "by Windows");
  await page.getByLabel("Select all").check();
  await button("Change 6 VMs").waitFor();
  assert.deepEqual(await buttons(), ["Change", "Remove"]);
  await inspect("windows-monitored");
  await open("SQL01");
  await shows("dl", /Fails over\s*by Windows/);
  await button("Change SQL01").waitFor();
  assert.deepEqual(await buttons(), ["Migrate", "Change", "Remove", "Download .rdp file"]);
  await assertNothingIsCalledUnprotected();
  await inspect("windows-role");
});

test("a role is live migrated and back, and each operation lists it", async () => {
  for (const [source, target] of [
    ["node1", "node3"],
    ["node3", "node1"],
  ]) {
    await open("VMs");
    await open("SQL01");
    await button("Migrate SQL01").click();
    await page.getByLabel("Destination").selectOption(target);
    await confirm("Migrate");
    await open("Operations");
    await shows("article.card tbody tr", new RegExp(`SQL01 Windows role.*done.*${source} → ${target}`, "is"));
    await open("Hosts");
    await shows(`[data-node=${target}] .role`, "SQL01");
  }
  await open("Operations");
  await inspect("windows-role-migrated");
});

test("a failed role is a problem, and stays on its host", async () => {
  await open("Hosts");
  await emulate("cluster/role/fail", { vm: "Files" });
  await shows("#problems li", /Files.* has failed.*Failover Cluster Manager/s);
  await shows("[data-node=node1] .role.bad", /Files\s+failed/);
  assert.equal(await page.locator("#problems li").count(), 1);
  assert.equal(await page.locator(".unplaced").count(), 0);
  await inspect("windows-failed-role");
  await emulate("vm/state", { vm: "Files", to: "running" });
  await shows("#verdict", "No problems");
});

test("a repair is a problem with its progress, and no host can be emptied meanwhile", async () => {
  await emulate("cluster", { repair: 100 });
  await emulate("cluster/repair", { host: "hv3" });
  await shows("#problems li", /lacks redundancy.*left.*Keep all nodes up/s);
  await shows("[aria-label=Storage] li", /repair.*left of.*running/s);
  await inspect("windows-repair");
  await open("node1");
  await shows("dl", /Can be emptied\s*no.*lacks redundancy/s);
  await inspect("windows-repair-host");
  await open("Hosts");
  await emulate("cluster", { repair: 1 });
  await emulate("cluster/repair", { host: "hv3" });
  await shows("#verdict", "No problems");
});

test("a dead node is one problem, and its roles wait on it until Windows has restarted them", async () => {
  await cutPower();
  await shows("[data-node=node2] .role.warn", "awaiting failover");
  await inspect("windows-waiting");
  await shows("[aria-label=Failover]", /Windows restarted 2 roles.*Now running on node[13]: /s);
  await showsRoles("node2", []);
  await shows("#figures", "· 6 VMs running");
  await shows("#problems b", "node2 is down");
  await shows(".host.bad[data-node=node2]", "down");
  await shows("[aria-label=Nodes] li", /hv2.*down/s);
  assert.equal(await page.locator(".role.good").count(), 6);
  assert.equal(await page.locator("#problems li").count(), 1);
  await assertNothingIsCalledUnprotected();
  await inspect("windows-dead-node");
});

test("two nodes with a witness are green", async () => {
  await page.goto("about:blank");
  await drover("local", "down", "--yes");
  rmSync(CLUSTER, { recursive: true, force: true });
  await startWindowsCluster(["hv1", "hv2"]);
  await shows(".verdict.good #verdict", "No problems. 5 roles protected by Windows.");
  await inspect("windows-two-hosts");
  await screenshot("windows-cluster");
});

test("the failed witness of two nodes is critical, and no role is called protected", async () => {
  await emulate("cluster/witness", { state: "failed" });
  await shows(".verdict.bad #verdict", /witness of .* has failed/);
  await shows("[aria-label='Quorum and networks'] li", /witness.*not online/s);
  assert.equal(await page.locator("[aria-label='Quorum and networks'] li", { hasText: "witness" }).count(), 1);
  await inspect("windows-failed-witness");
  await open("Capacity");
  await shows("[aria-labelledby=of-roles] tr", /hv1.*no.*witness/is);
  await inspect("windows-failed-witness-capacity");
  await open("Hosts");
  await emulate("cluster/witness", { state: "online" });
  await shows("#verdict", "No problems");
});

test("the survivor of two hosts has no coordinator, and still shows the dead node and the roles", async () => {
  await cutPower();
  await shows("#verdict", "Drover has no coordinator. Windows still fails over its roles.");
  await shows("[aria-label=Failover]", /Windows restarted 2 roles.*Now running on node1: DC02, ERP/s);
  await showsRoles("node1", ["DC01", "DC02", "ERP", "Files", "SQL01"]);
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
  await shows("[aria-labelledby=summary] dl", /Windows\s*2 roles went down with node2/);
  await inspect("windows-incident");
});

test("the web UI has no error", () => assert.deepEqual(complaints, []));
