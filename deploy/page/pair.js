// Two emulated Hyper-V hosts with local disks, and usually a witness. The VMs run on the first host, and replicate to the second.
import { button, confirm, drover, field, open, openTab, page, shows, startCluster } from "./driver.js";
import { emulate } from "./estate.js";

/** Each VM, and the one that it starts after. The order of their names would be wrong. */
export const STARTS_AFTER = {
  app1: "sql",
  app2: "sql",
  crm: "sql",
  dc: "",
  erp: "sql",
  files: "dc",
  mail: "dc",
  print: "",
  sql: "dc",
  wiki: "",
};
export const VMS = Object.keys(STARTS_AFTER);

/** A value of Hyper-V's AutomaticStartupAction. */
const START_ALWAYS = 4;

export const previewOf = (vm) => page.locator("dialog tbody tr").filter({ has: page.getByText(vm, { exact: true }) });

export async function startPair({ hasWitness = true } = {}) {
  await startCluster("--nodes=2", ...(hasWitness ? ["--witness"] : []), "--tls", "--hypervisor=hyperv-emulated", "--vms=0");
  for (const host of ["hv1", "hv2"]) await emulate("host", { host, "replica-server": "kerberos" });
  for (const vm of VMS) {
    await emulate("vm/create", { vm, host: "hv1", mib: 1024, folder: `D:\\VMs\\${vm}`, start: START_ALWAYS });
    await emulate("vm/copy", { vm, as: "replica", to: "hv2", seconds: 30 });
    await emulate("vm/replication", { vm, host: "hv2", do: "connect" });
  }
  await openTab();
  await logIn("administrator");
  await shows("#figures", "10 unclustered");
  await open("Discover");
  await page.getByLabel("Select all").check();
  await button("Add 10 VMs").click();
  await confirm("Add");
  await shows("#figures", "· 10 VMs running");
  await open("Placement");
  for (const earlier of ["dc", "sql"]) {
    await button("Add a start order").click();
    await field("VMs").fill(VMS.filter((vm) => STARTS_AFTER[vm] === earlier).join());
    await field("Starts after").fill(earlier);
    await confirm("Add");
  }
}

/** Opens the web UI of the second host. */
export async function logIn(role) {
  const { grpcAddress } = (await drover("status")).nodes.find((node) => node.name === "node2");
  await page.goto("about:blank");
  await page.goto((await drover("web-ui", "--agents", grpcAddress, "--as", "anna", "--role", role)).url);
  await shows(".visitor", role);
}
