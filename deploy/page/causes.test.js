// ReplicaPairIT has let VMs fail. The variable CAUSES has a line VM=TEXT for each.
import { after, before, test } from "node:test";
import { closeTab, open, openTab, page } from "./driver.js";
import { logIn } from "./pair.js";

before(openTab);
after(closeTab);

test("the page of a VM says why it has failed", async () => {
  await logIn("operator");
  for (const [vm, cause] of process.env.CAUSES.split("\n").map((line) => line.split("="))) {
    await open("VMs");
    await open(vm);
    await page.locator("main").getByText(cause).first().waitFor();
  }
});
