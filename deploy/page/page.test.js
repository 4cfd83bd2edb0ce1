// The tests share one cluster and one browser tab, and run in order.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import axe from "axe-core";
import { launch, program } from "./browser.js";

const LIMIT_MILLIS = 90_000;
const MARKUP = '<img src=x onerror="alert(1)">';

const home = mkdtempSync(join(tmpdir(), "drover-page-"));
// Java ignores HOME. Without a home of its own, the test would end the local cluster of whoever runs it.
const environment = { ...process.env, DROVER_JAVA_OPTS: `-Duser.home=${home}`, DROVER_AGENTS: undefined, DROVER_CREDENTIALS: undefined };
const complaints = [];
let browser, page;

/** Returns what a command prints as JSON. A status exits with 1 while the cluster is degraded. */
const drover = (...args) =>
  new Promise((resolve, reject) =>
    execFile(program("drover"), [...args, "-o", "json"], { env: environment }, (failure, out, err) =>
      failure && !out ? reject(new Error(`drover ${args.join(" ")}: ${err}`)) : resolve(JSON.parse(out || "null")),
    ),
  );

async function eventually(check) {
  for (const end = Date.now() + LIMIT_MILLIS; ; await pause(200)) {
    try {
      return await check();
    } catch (failure) {
      if (Date.now() > end) throw failure;
    }
  }
}

const button = (name) => page.getByRole("button", { name, exact: true });
const open = (name) => page.getByRole("link", { name, exact: true }).first().click();
const confirm = (verb) => page.locator("dialog").getByRole("button", { name: verb, exact: true }).click();
const shows = (selector, text) => page.locator(selector, { hasText: text }).first().waitFor();

async function assertShowsStatus() {
  const status = await drover("status");
  const cards = await page
    .locator(".host")
    .evaluateAll((all) =>
      all.map((card) => [
        card.dataset.node,
        card.querySelector(".badge").textContent,
        [...card.querySelectorAll(".vm")].map((vm) => [vm.querySelector("b").textContent, vm.dataset.state]),
      ]),
    );
  assert.deepEqual(
    cards,
    status.nodes.map((node) => [
      node.name,
      node.state.toLowerCase(),
      status.vms.filter((vm) => vm.node === node.name).map((vm) => [vm.name, vm.state]),
    ]),
  );
  assert.equal(await page.locator("#problems li").count(), status.problems.length);
}

/** Checks what is on the screen for accessibility and for sideways scrolling. */
async function inspect(name) {
  await page.evaluate(axe.source);
  for (const [width, height, colorScheme] of [
    [390, 844, "dark"],
    [1920, 1080, "dark"],
    [1280, 720, "light"],
  ]) {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} is wider than ${width} px`);
    if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${name}-${width}.png`), fullPage: width < 1000 });
    if (width < 1920) {
      const { violations } = await page.evaluate(() => window.axe.run());
      assert.deepEqual(
        violations.map(({ id, nodes }) => `${name} at ${width} px: ${id}: ${nodes[0].html}`),
        [],
      );
    }
  }
}

before(async () => {
  const { pages } = await drover("local", "up", "--nodes", "3", "--vms", "6", "--base-port", "0", "--start-timeout", "4m");
  await drover("config", "set", "lease.duration=10s", "failover.suspectAfter=10s");
  browser = await launch();
  page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  page.setDefaultTimeout(LIMIT_MILLIS);
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("console", (message) => /Content Security|Trusted/.test(message.text()) && complaints.push(message.text()));
  await page.goto(pages[2]);
});

after(async () => {
  await browser?.close();
  await drover("local", "down", "--yes").catch(console.error);
  rmSync(home, { recursive: true, force: true });
});

test("it shows what the status says", async () => {
  await shows(".contact", "Live from node3");
  await shows("[aria-labelledby=votes]", "3 of 3 voters answer");
  await shows("#verdict", "All is well: 6 VMs running, 3 hosts in service.");
  await eventually(assertShowsStatus);
  await inspect("hosts");
});

test("a drain is planned, confirmed by keyboard and watched to its end", async () => {
  await drover("config", "set", "migrationBandwidth=4MiB");
  await button("Drain node1").press("Enter");
  await shows("dialog tbody", "vm1");
  assert.deepEqual(
    (await drover("op", "list")).filter((operation) => operation.kind === "Drain"),
    [],
  );
  await page.getByLabel("Reason").fill("new firmware");
  await inspect("drain");
  await page.getByLabel("Reason").press("Enter");

  await shows(".vm.arriving", "from node1");
  if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, "moving-1280.png") });
  await shows(".operation", /Drain node1\s+completed\s+2 of 2 done/);
  await shows("[data-node=node1]", "new firmware");
  await eventually(assertShowsStatus);
  await drover("config", "set", "migrationBandwidth=");
  await open("Operations");
  await shows("tbody", /node1 → node/);
  await inspect("operations");
});

test("a refusal is shown instead of a button that works", async () => {
  await open("Settings");
  await button("Change lease.duration").click();
  await page.getByLabel("New value").fill("soon");
  await shows("dialog .refusal", "soon");
  assert.ok(await page.locator("dialog .primary").isDisabled());
  await page.keyboard.press("Escape");
});

test("rules are added, and the cluster is disarmed and armed", async () => {
  await button("Add a rule").click();
  await page.getByLabel("Name").fill("apart");
  await page.getByLabel("VMs, separated").fill("vm2, vm3");
  await confirm("Add");
  await shows("tbody", /apart\s*separate\s*vm2, vm3\s*holds/);
  await button("Disarm the cluster").click();
  await page.getByLabel("Reason").fill(MARKUP);
  await confirm("Disarm");
  await shows("#problems", MARKUP);
  await shows("[aria-labelledby=automatic] .badge", "disarmed");
  await inspect("settings");
  await page.locator("#problems").getByRole("button").click();
  await confirm("Arm");
  await shows("#verdict", "All is well");
});

test("VMs are sorted, filtered, explained, stopped and started", async () => {
  const names = () => page.locator("tbody td:first-child").allTextContents();
  await open("VMs");
  await page.locator("th a").first().click();
  await eventually(async () => assert.deepEqual(await names(), ["vm6", "vm5", "vm4", "vm3", "vm2", "vm1"]));
  await inspect("vms");
  await page.getByLabel("Filter VMs").pressSequentially("VM1 run");
  await eventually(async () => assert.deepEqual(await names(), ["vm1"]));
  await open("vm1");
  await shows("[aria-labelledby=why]", "vm1 is running on");
  await shows("[aria-labelledby=history]", "node1");
  await inspect("vm");
  await button("Stop vm1").click();
  await page.getByLabel("Turn it off").check();
  await confirm("Stop");
  await shows(".title .badge", "off");
  await button("Start vm1").click();
  await confirm("Start");
  await shows(".title .badge", "running");
});

test("a VM outside the cluster is shown, found and added", async () => {
  const before = await drover("vm", "show", "vm2");
  await drover("vm", "remove", "vm2", "--yes");
  await open("Hosts");
  await open("1 VM outside the cluster");
  await shows("tbody tr", "its host");
  await inspect("discover");
  await button(`Add vm2 on ${before.node}`).click();
  await page.locator("dialog").getByLabel("Care").selectOption("Moved");
  await confirm("Add");
  await eventually(async () => {
    const { node, state, care, spec } = await drover("vm", "show", "vm2");
    assert.deepEqual([node, state, care, spec.bootImage], [before.node, "Running", "Moved", before.spec.bootImage]);
  });
  await drover("vm", "set", "vm2", "care=protected", "--yes");
});

test("the timeline lists the day's events", async () => {
  await open("Timeline");
  await shows("tbody", "is disarmed");
  await inspect("timeline");
});

test("it goes on with another agent when its own dies", async () => {
  await open("Hosts");
  await button("Resume node1").click();
  await confirm("Resume");
  await shows(".operation", /Resume node1\s+completed/);
  const agents = await drover("local", "status");
  process.kill(agents.find((agent) => agent.node === "node3").pid, "SIGKILL");

  await shows(".contact", /Live from node[12]/);
  await shows("#problems", "node3");
  await eventually(assertShowsStatus);
  await inspect("trouble");
  assert.deepEqual(complaints, []);
});
