// What the tests of the page share: a browser tab, and the cluster of the journey that runs them. See Browser.java.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import axe from "axe-core";
import { launch, program } from "./browser.js";

const LIMIT_MILLIS = 90_000;

/** Screens, as width and height in pixels. */
export const PHONE = { width: 390, height: 844 };
export const LAPTOP = { width: 1280, height: 720 };
const WALL = { width: 1920, height: 1080 };

const { JOURNEY, JOURNEY_HOME, JOURNEY_CLUSTER } = process.env;

export const home = JOURNEY_HOME ?? mkdtempSync(join(tmpdir(), "drover-page-"));
export const CLUSTER = JOURNEY_CLUSTER ?? join(home, "cluster");
// Java ignores HOME. Without a home of its own, the test would end the local cluster of whoever runs it.
const environment = { ...process.env, DROVER_JAVA_OPTS: `-Duser.home=${home}`, DROVER_AGENTS: undefined, DROVER_CREDENTIALS: undefined };

/** Script errors, what the content policy has blocked, and what `inspect` has found. */
export const complaints = [];
export let page;
let browser;
const ownAgents = new Map();

/** Has the journey carry out one of its actions, such as `journey("crash", "node2")`. */
export async function journey(action, ...args) {
  const answer = await fetch(new URL(action, JOURNEY), { method: "POST", body: JSON.stringify(args.map(String)) });
  const result = await answer.json();
  assert.ok(answer.ok, `${action} ${args.join(" ")}: ${result}`);
  return result;
}

const ownCommand = (...args) =>
  new Promise((resolve) =>
    execFile(program("drover"), args, { env: environment }, (failure, out, err) => resolve({ code: failure ? 1 : 0, out, err })),
  );

/** Returns what a command prints as JSON. A status exits with 1 while the cluster is degraded. */
export async function drover(...args) {
  const { code, out, err } = await (JOURNEY ? journey("drover", ...args, "-o", "json") : ownCommand(...args, "-o", "json"));
  if (code !== 0 && !out) throw new Error(`drover ${args.join(" ")}: ${err}`);
  return JSON.parse(out || "null");
}

/** Starts three hosts, unless an option says otherwise, and returns the addresses of their web UIs. */
export async function startCluster(...options) {
  const { pages } = await drover("local", "up", `--directory=${CLUSTER}`, "--base-port=0", "--start-timeout=4m", ...options);
  await drover("config", "set", "lease.toleratedInterruption=10s", "failover.suspectAfter=10s");
  return pages;
}

const configOf = (node) => join(CLUSTER, node + ".yaml");
const pidOf = (node, server) => parseInt(readFileSync(join(CLUSTER, node, server, "server.pid"), "ascii"), 10);

/** Ends an agent and waits until it is gone. */
export async function endAgent(node, signal) {
  const { pid } = ownAgents.get(node) ?? (await drover("local", "status")).find((agent) => agent.node === node);
  process.kill(pid, signal);
  await eventually(() => assert.throws(() => process.kill(pid, 0)));
}

/** Kills a node's agent and its watchdog process, which would renew the lease for another minute. */
export async function killNode(node) {
  const guard = pidOf(node, "guard");
  process.kill(guard, "SIGSTOP");
  await endAgent(node, "SIGKILL");
  process.kill(guard, "SIGKILL");
}

/** Kills a node's ZooKeeper server, which outlives its agent. */
export const killZooKeeper = (node) => process.kill(pidOf(node, "zookeeper"), "SIGKILL");

export function startAgent(node) {
  ownAgents.set(node, spawn(program("drover"), ["agent", "--config", configOf(node)], { env: environment, stdio: "ignore" }));
}

/** Restarts a node's agent with update commands that have nothing to do. */
export async function allowUpdates(node) {
  appendFileSync(configOf(node), "\nmaintenance: {update: [echo, nothing to install], reboot: [echo]}\n");
  await endAgent(node, "SIGTERM");
  startAgent(node);
  await eventually(() => drover("rolling-update", "start", "--nodes", node, "--dry-run"));
}

export async function openTab() {
  browser = await launch();
  // This browser knows no authority of a test. EntranceTest checks the page's certificate.
  page = await (await browser.newContext({ viewport: LAPTOP, ignoreHTTPSErrors: true })).newPage();
  page.setDefaultTimeout(LIMIT_MILLIS);
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("console", (message) => /Content Security|Trusted/.test(message.text()) && complaints.push(message.text()));
}

/** Opens the web UI of a node, and logs in if the cluster is secured. Takes further options of `drover web-ui`. */
export async function visit(node, ...options) {
  const { grpcAddress } = (await drover("status")).nodes.find(({ name }) => name === node);
  await page.goto("about:blank");
  await page.goto((await drover("web-ui", "--agents", grpcAddress, ...options)).url);
}

/** Closes the browser, and fails if there are complaints. */
export async function closeTab() {
  await browser?.close();
  assert.deepEqual(complaints, []);
}

export async function cleanUp() {
  if (JOURNEY) return closeTab();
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

// A remedy may offer the same button as the view below it.
export const button = (name) => page.getByRole("button", { name, exact: true }).last();
export const open = (name) => page.getByRole("link", { name, exact: true }).first().click();
export const field = (label) => page.locator("dialog").getByLabel(label, { exact: true });

/** Waits for an element with this text. A failure reports the text that was there instead. */
export async function shows(selector, text) {
  try {
    await page.locator(selector, { hasText: text }).first().waitFor();
  } catch (cause) {
    const found = await page.locator(selector).allInnerTexts();
    throw new Error(`${selector} does not show ${text}, but ${JSON.stringify(found)}`, { cause });
  }
}

export async function confirm(verb) {
  const dialog = page.locator("dialog");
  try {
    await dialog.getByRole("button", { name: verb, exact: true }).click();
    await dialog.waitFor({ state: "hidden" });
  } catch (cause) {
    throw new Error(`${verb} did not succeed: ${await dialog.locator(".preview").allInnerTexts()}`, { cause });
  }
}

/** Returns the text of the file that a button saves. */
export async function saved(name) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(name).click()]);
  return readFileSync(await download.path(), "utf8");
}

/** Returns where the page, a table or a cell is too narrow for what it holds, once it is laid out. */
async function tooWide() {
  await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  const wide = [document.documentElement, ...document.querySelectorAll(".table, td")].filter((each) => each.scrollWidth > each.clientWidth);
  return wide.map((each) => `${each.ariaLabel ?? each.dataset.label ?? "the page"} needs ${each.scrollWidth} px of ${each.clientWidth}`);
}

/** Runs in the browser. Returns the options of the command line that stand outside a command, and the dead ends. */
function commandLineText() {
  const copy = document.body.cloneNode(true);
  copy.querySelectorAll("pre, code, footer, noscript").forEach((block) => block.remove());
  const found = copy.textContent.match(/.{0,40}(?<![\w-])--[a-z]{2}.{0,20}/g) ?? [];
  const problems = [...document.querySelectorAll("#problems li:has(details)")];
  const deadEnds = problems.filter((each) => !each.querySelector("button, a, .remedy"));
  return [...found.map((text) => `has command-line text: ${text.trim()}`), ...deadEnds.map((each) => `leads nowhere: ${each.innerText}`)];
}

/** Runs in the browser. Returns what takes more of a laptop's screen than it may. */
function tooTall() {
  const box = (selector) => document.querySelector(selector)?.getBoundingClientRect();
  const [status, dialog, preview, buttons] = [
    ".brief:not(:has([open]))",
    "dialog[open]",
    "dialog[open] .preview",
    "dialog[open] form > .buttons",
  ].map(box);
  const leastPreview = 90;
  return [
    status?.height > 60 && `the status takes ${status.height} px, which is more than one line`,
    preview && buttons && Math.min(buttons.top, preview.bottom) - preview.top < leastPreview && "the dialog's preview is out of sight",
    buttons?.bottom > Math.min(dialog?.bottom, innerHeight) + 1 && "the dialog's buttons are out of sight",
  ].filter(Boolean);
}

/** Shows the page on a screen, in "light" or "dark", and returns what is inaccessible, out of sight or for the command line. */
export async function flawsOn(screen, colorScheme, name) {
  await page.setViewportSize(screen);
  await page.emulateMedia({ colorScheme });
  const flaws = await page.evaluate(tooWide);
  if (screen === LAPTOP) flaws.push(...(await page.evaluate(commandLineText)), ...(await page.evaluate(tooTall)));
  if (process.env.PICTURES) {
    await page.screenshot({ path: join(process.env.PICTURES, `${name}-${screen.width}-${colorScheme}.png`), fullPage: screen === PHONE });
  }
  if (screen !== WALL) {
    if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axe.source);
    const { violations } = await page.evaluate(() => window.axe.run());
    flaws.push(...violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`));
  }
  return flaws.map((text) => `${name} at ${screen.width} px, ${colorScheme}: ${text}`);
}

/** Saves an image for the manual if SCREENSHOTS names a folder: the open dialog or another element, or else the whole view. */
export async function screenshot(name, selector = "dialog") {
  if (!process.env.SCREENSHOTS) return;
  const path = join(process.env.SCREENSHOTS, name + ".png");
  const element = page.locator(selector);
  await page.mouse.move(0, 0);
  if (await element.isVisible()) {
    // On a smaller screen, parts of a dialog scroll.
    await page.setViewportSize(WALL);
    await element.screenshot({ path });
    await page.setViewportSize(LAPTOP);
  } else {
    const { y } = await page.locator("footer").boundingBox();
    await page.screenshot({ path, fullPage: true, clip: { x: 0, y: 0, width: LAPTOP.width, height: y } });
  }
}

/** Adds the flaws of the present view to the complaints. */
export async function inspect(name) {
  complaints.push(...(await flawsOn(PHONE, "dark", name)));
  complaints.push(...(await flawsOn(WALL, "dark", name)));
  complaints.push(...(await flawsOn(LAPTOP, "light", name)));
}
