// What the tests of the page share: a browser tab, and the cluster of the journey that runs them. See Browser.java.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import axe from "axe-core";
import { launch } from "./browser.js";

const LIMIT_MILLIS = 90_000;

/** Screens, as width and height in pixels. */
export const PHONE = { width: 390, height: 844 };
export const LAPTOP = { width: 1280, height: 720 };
const WALL = { width: 1920, height: 1080 };

const { JOURNEY, JOURNEY_HOME, JOURNEY_CLUSTER } = process.env;

export const home = JOURNEY_HOME;
export const CLUSTER = JOURNEY_CLUSTER;

/** Script errors, what the content policy has blocked, and what `inspect` has found. */
export const complaints = [];
export let page;
let browser;

/** Has the journey carry out one of its actions, such as `journey("crash", "node2")`. */
export async function journey(action, ...args) {
  const answer = await fetch(new URL(action, JOURNEY), { method: "POST", body: JSON.stringify(args.map(String)) });
  const result = await answer.json();
  assert.ok(answer.ok, `${action} ${args.join(" ")}: ${result}`);
  return result;
}

/** Returns what a command prints as JSON. A status exits with 1 while the cluster is degraded. */
export async function drover(...args) {
  const { code, out, err } = await journey("drover", ...args, "-o", "json");
  if (code !== 0 && !out) throw new Error(`drover ${args.join(" ")}: ${err}`);
  return JSON.parse(out || "null");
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
