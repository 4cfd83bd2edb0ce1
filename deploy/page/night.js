// Begins a rolling update of all hosts in the web UI at the given address, and closes the browser. PatchNightLabTest uses it.
import { launch } from "./browser.js";

const browser = await launch();
try {
  const page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  await page.goto(process.argv[2]);
  await page.getByRole("link", { name: "Operations", exact: true }).first().click();
  await page.getByRole("button", { name: "Start a rolling update", exact: true }).click();
  const dialog = page.locator("dialog");
  await dialog.locator(".preview", { hasText: "updates" }).waitFor();
  await dialog.getByRole("button", { name: "Start", exact: true }).click();
  await dialog.waitFor({ state: "hidden" });
} finally {
  await browser.close();
}
