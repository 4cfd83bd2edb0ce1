// What the tests of ReplicaPairIT share. Its VMs dc, sql and app run on node1, and start in that order. print runs on node2.
import { page, shows, visit } from "./driver.js";

export const CHAIN = ["dc", "sql", "app"];

export const RECOVERY = "[aria-labelledby=recovery]";

export const previewOf = (vm) => page.locator("dialog tbody tr").filter({ has: page.getByText(vm, { exact: true }) });

/** Opens the web UI of a node, by default of the one that survives. */
export async function logIn(role, node = "node2") {
  await visit(node, "--as", "anna", "--role", role);
  await shows(".visitor", role);
}
