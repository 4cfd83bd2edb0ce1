// What the tests of the page share: a local cluster in a home folder of its own, and a browser tab.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import axe from "axe-core";
import { launch, program } from "./browser.js";

const LIMIT_MILLIS = 90_000;

export const home = mkdtempSync(join(tmpdir(), "drover-page-"));
// Java ignores HOME. Without a home of its own, the test would end the local cluster of whoever runs it.
const environment = { ...process.env, DROVER_JAVA_OPTS: `-Duser.home=${home}`, DROVER_AGENTS: undefined, DROVER_CREDENTIALS: undefined };

/** Script errors, what the content policy has blocked, and what `inspect` has found. */
export const complaints = [];
export let page;
let browser;
const ownAgents = [];

/** Returns what a command prints as JSON. A status exits with 1 while the cluster is degraded. */
export const drover = (...args) =>
  new Promise((resolve, reject) =>
    execFile(program("drover"), [...args, "-o", "json"], { env: environment }, (failure, out, err) =>
      failure && !out ? reject(new Error(`drover ${args.join(" ")}: ${err}`)) : resolve(JSON.parse(out || "null")),
    ),
  );

/** Restarts a node's agent with update commands that have nothing to do. */
export async function allowUpdates(directory, node) {
  const config = join(directory, node + ".yaml");
  const { pid } = (await drover("local", "status")).find((agent) => agent.node === node);
  appendFileSync(config, "\nmaintenance: {update: [echo, nothing to install], reboot: [echo]}\n");
  process.kill(pid, "SIGTERM");
  await eventually(() => assert.throws(() => process.kill(pid, 0)));
  ownAgents.push(spawn(program("drover"), ["agent", "--config", config], { env: environment, stdio: "ignore" }));
  await eventually(() => drover("maintenance", "start", "--nodes", node, "--dry-run"));
}

export async function openTab() {
  browser = await launch();
  // This browser knows no authority of a test. EntranceTest checks the page's certificate.
  page = await (await browser.newContext({ viewport: { width: 1280, height: 720 }, ignoreHTTPSErrors: true })).newPage();
  page.setDefaultTimeout(LIMIT_MILLIS);
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("console", (message) => /Content Security|Trusted/.test(message.text()) && complaints.push(message.text()));
}

export async function cleanUp() {
  await browser?.close();
  ownAgents.forEach((agent) => agent.kill("SIGKILL"));
  await drover("local", "down", "--yes").catch(console.error);
  rmSync(home, { recursive: true, force: true });
}

export async function eventually(check) {
  for (const end = Date.now() + LIMIT_MILLIS; ; await pause(200)) {
    try {
      return await check();
    } catch (failure) {
      if (Date.now() > end) throw failure;
    }
  }
}

export const button = (name) => page.getByRole("button", { name, exact: true });
export const open = (name) => page.getByRole("link", { name, exact: true }).first().click();
export const field = (label) => page.locator("dialog").getByLabel(label, { exact: true });
export const shows = (selector, text) => page.locator(selector, { hasText: text }).first().waitFor();

export async function confirm(verb) {
  await page.locator("dialog").getByRole("button", { name: verb, exact: true }).click();
  await page.locator("dialog").waitFor({ state: "hidden" });
}

/** Returns the text of the file that a button saves. */
export async function saved(name) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(name).click()]);
  return readFileSync(await download.path(), "utf8");
}

/** Returns what the page or one of its tables hides at its side, once it is laid out. */
async function tooWide() {
  await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  const wide = [document.documentElement, ...document.querySelectorAll(".table")].filter((each) => each.scrollWidth > each.clientWidth);
  return wide.map((each) => `${each.ariaLabel ?? "the page"} needs ${each.scrollWidth} px of ${each.clientWidth}`);
}

/** Checks what is on the screen for accessibility and for sideways scrolling, and adds to the complaints. */
export async function inspect(name) {
  await page.evaluate(axe.source);
  for (const [width, height, colorScheme] of [
    [390, 844, "dark"],
    [1920, 1080, "dark"],
    [1280, 720, "light"],
  ]) {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    const found = await page.evaluate(tooWide);
    if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${name}-${width}.png`), fullPage: width < 1000 });
    if (width < 1920) {
      const { violations } = await page.evaluate(() => window.axe.run());
      found.push(...violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`));
    }
    complaints.push(...found.map((text) => `${name} at ${width} px: ${text}`));
  }
}
