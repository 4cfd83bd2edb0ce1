// For "drover-sim bench answers": node answers.js LOGIN-LINK NODE VM RUNS
// Prints how long each view takes from a page load until it is drawn, and how much an open view then receives.
import { launch } from "./browser.js";

const [link, node, vm, runs] = process.argv.slice(2);
const VIEWS = {
  hosts: ".host",
  "host?name=NODE": "tbody tr",
  vms: "tbody tr",
  "vm?name=VM": "section",
  operations: "section",
  placement: "section",
  capacity: "table",
  availability: "tbody tr",
  timeline: "tbody tr",
  incident: ".card",
  settings: "section",
};
const IDLE_VIEWS = ["hosts", "vms", "vm?name=VM"];

/** As long as one stream of the agent lasts, so that one reconnection is counted. */
const IDLE_SECONDS = 18;

const browser = await launch();
try {
  const context = await browser.newContext({ ignoreHTTPSErrors: true, viewport: { width: 1920, height: 1080 } });
  const entrance = await context.newPage();
  await entrance.goto(link);
  await entrance.waitForSelector(VIEWS.hosts);
  await entrance.close();

  /** Returns the milliseconds until the view was drawn. */
  const open = async (page, view) => {
    await page.goto(new URL(link).origin + "/#" + view.replace("NODE", node).replace("VM", vm), { waitUntil: "commit" });
    const drawn = await page.waitForFunction(
      (content) =>
        document.querySelector("main " + content) && !document.querySelector("main").textContent.includes("Loading…") && performance.now(),
      VIEWS[view],
    );
    return drawn.jsonValue();
  };

  for (let run = 0; run < Number(runs); run++) {
    for (const view of Object.keys(VIEWS)) {
      const page = await context.newPage();
      const millis = await open(page, view);
      console.log(["WEB_UI", view.replace("?name=", " "), millis].join("\t"));
      await page.close();
    }
  }
  await Promise.all(
    IDLE_VIEWS.map(async (view) => {
      const page = await context.newPage();
      const network = await context.newCDPSession(page);
      await network.send("Network.enable");
      await open(page, view);
      let bytes = 0;
      network.on("Network.dataReceived", ({ dataLength }) => (bytes += dataLength));
      await page.waitForTimeout(IDLE_SECONDS * 1000);
      console.log(["IDLE_BYTES", view.replace("?name=", " "), bytes / IDLE_SECONDS].join("\t"));
    }),
  );
} finally {
  await browser.close();
}
