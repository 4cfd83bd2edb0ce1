// Measures the page of the cluster that "drover-sim bench page" serves.
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { launch, program } from "./browser.js";

const VIEWS = { hosts: ".host", "vms?sort=-memory": "tbody tr" };
const UPDATES = 10;

const server = spawn(program("drover-sim"), ["bench", "page", "--hold", "300"], { stdio: ["ignore", "pipe", "inherit"] });
const browser = await launch();
try {
  let address;
  for await (const line of createInterface(server.stdout)) {
    console.log(line);
    address = /served at (.*)/.exec(line)?.[1];
    if (address) break;
  }
  for (const [view, content] of Object.entries(VIEWS)) {
    const page = await browser.newPage({ viewport: { width: 1920, height: 1080 } });
    await page.goto(address + "#" + view, { waitUntil: "commit" });
    await page.waitForSelector(content);
    const first = await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(() => done(performance.now())))));
    const updates = await page.evaluate(
      (count) =>
        new Promise((done) => {
          const times = [];
          new PerformanceObserver((list) => {
            times.push(...list.getEntries().map((entry) => entry.duration));
            if (times.length >= count) done(times);
          }).observe({ type: "measure" });
        }),
      UPDATES,
    );
    console.log(`${view}: first view after ${first.toFixed(0)} ms; slowest of ${UPDATES} updates ${Math.max(...updates).toFixed(0)} ms`);
    await page.close();
  }
} finally {
  await browser.close();
  server.kill();
}
