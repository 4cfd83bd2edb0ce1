// A mixed estate on the emulated Hyper-V hosts of the local cluster, and what can happen to those hosts.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { CLUSTER } from "./driver.js";

export const LONG_NAME = "RDS-Sitzungshost-Buchhaltung-Frankfurt-Produktion-01";

/** Each host's VMs: a name, or the parameters of the emulator's request /vm/create. */
const ESTATE = {
  hv1: [
    "DC01",
    "Büro-Drucker",
    "=SUM(1+1)",
    { vm: "CAD GPU", with: "dda" },
    { vm: "Win11 Empfang", with: "tpm" },
    { vm: "Template 2022", on: false },
  ],
  hv2: ["ERP, Test", "web1", "web2", "web10", "bold", { vm: "Lokal", folder: "D:\\VMs\\Lokal" }],
  hv3: [
    "DC02",
    "app & api",
    { vm: "wsus", folder: "D:\\VMs\\wsus" },
    LONG_NAME,
    ".NET Build",
    "Dev/Test",
    { vm: "FS-A", with: "shared-disk" },
    { vm: "Archiv", with: "pass-through-disk" },
  ],
};

async function ask(request, method) {
  const { control } = JSON.parse(readFileSync(join(CLUSTER, "hyperv-hosts.json"), "utf8"));
  const answer = await fetch(new URL(request, control), { method });
  const text = await answer.text();
  assert.ok(answer.ok, text);
  return text;
}

/** Sends a request of docs/design/hyperv.md to the emulator. */
export const emulate = (request, parameters) => ask(`${request}?${new URLSearchParams(parameters)}`, "POST");

/** Returns one of the emulator's reports as text. */
export const report = (name) => ask(name, "GET");

/** Returns the VMs that are registered on a host, each with its state and the time at which that began. */
export async function vmsOn(host) {
  const lines = (await report("states")).split("\n").map((line) => line.split(" "));
  return lines
    .filter(([name]) => name === host.toUpperCase())
    .map(([, state, since, ...name]) => ({ name: name.join(" "), state, since: new Date(since) }));
}

export const registeredOn = async (host) => (await vmsOn(host)).map((vm) => vm.name);

export async function createEstate() {
  for (const [host, vms] of Object.entries(ESTATE)) {
    for (const vm of vms) await emulate("vm/create", { host, mib: 1024, ...(typeof vm === "string" ? { vm } : vm) });
  }
  // A share takes no file with such a name, so the VM gets it afterwards.
  await emulate("vm/rename", { vm: "bold", to: "<b>bold" });
}
