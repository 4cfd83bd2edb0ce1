// BMCs and email are set up in the web UI of a new, secured cluster, which then loses a host. The tests run in order.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import {
  CLUSTER,
  button,
  cleanUp,
  complaints,
  confirm,
  drover,
  eventually,
  field,
  home,
  inspect,
  open,
  openTab,
  page,
  screenshot,
  shows,
  startAgent,
  startCluster,
} from "./driver.js";
import { emulate } from "./estate.js";
import { startBmc, startMailServer } from "./services.js";

/** Part of every secret, right or wrong. */
const MARKER = "S3cretMarker";
const NODES = ["node1", "node2", "node3"];
const bmcs = {};
const processes = {};
const answers = [];
let mail, victim, survivors;

const hostOf = (node) => node.replace("node", "hv");
const inPairs = (digits) => digits.match(/../g).join(":");
const keysOf = (node) => join(CLUSTER, node, "tls", "secret-keys");
const subjects = () => mail.mails.map((text) => /^Subject: (.*(\n\s.*)*)/m.exec(text)[1].replaceAll("\n", ""));

async function fill(values) {
  for (const [label, value] of Object.entries(values)) await field(label).fill(value);
}

async function check(expected) {
  await button("Check").click();
  await shows("dialog .preview", expected);
}

function kill(node) {
  processes[node].splice(0).forEach((pid) => process.kill(pid, "SIGKILL"));
}

before(async () => {
  await startCluster("--tls", "--hypervisor=hyperv-emulated", "--vms=3");
  for (const { node, pid } of (await drover("local", "status")).filter((agent) => NODES.includes(agent.node))) {
    const others = ["guard", "zookeeper"].map((name) => parseInt(readFileSync(join(CLUSTER, node, name, "server.pid"), "ascii"), 10));
    processes[node] = [pid, ...others];
    bmcs[node] = await startBmc(`EMULATED-${hostOf(node).toUpperCase()}`, MARKER + node, async () => {
      kill(node);
      await emulate("power-off", { host: hostOf(node) });
    });
  }
  mail = await startMailServer(MARKER + "mail");
  victim = (await drover("status")).coordinator === "node2" ? "node2" : "node3";
  survivors = NODES.filter((node) => node !== victim);
  await openTab();
  page.on("response", (response) => response.request().method() === "POST" && answers.push(response.text().catch(() => "")));
  await page.goto((await drover("web-ui")).url);
  await open("Settings");
});

after(async () => {
  if (victim) kill(victim);
  await cleanUp();
});

test("the BMC of another host is refused, and gets no password before it is trusted", async () => {
  await button("Add BMC").click();
  await fill({ Host: "node1", Address: bmcs.node2.url, User: "drover", Password: MARKER + "node2" });
  await check(inPairs(bmcs.node2.fingerprint));
  assert.deepEqual(bmcs.node2.passwords, []);
  assert.ok(await page.locator("dialog .primary").isDisabled());
  await inspect("bmc-fingerprint");
  await check(/EMULATED-HV1.*EMULATED-HV2/);
  assert.ok(await page.locator("dialog .primary").isDisabled());
  await inspect("bmc-refused");
  await button("Close").click();
});

test("three BMCs are added", async () => {
  for (const node of NODES) {
    await button("Add BMC").click();
    await fill({ Host: node, Address: bmcs[node].url, User: "drover", Password: MARKER + node });
    await field("Password").press("Enter");
    await shows("dialog .preview", inPairs(bmcs[node].fingerprint));
    await check("the same serial number");
    await screenshot("add-bmc");
    await confirm("Add");
  }
});

test("email is added only once its test message is accepted", async () => {
  await button("Add email").click();
  await fill({ Name: "ops", "Mail server": mail.address, From: "drover@corp.example", To: "ops@corp.example", User: "drover" });
  await fill({ Password: MARKER + "wrong", "CA certificate (PEM)": mail.ca });
  await field("Encryption").selectOption("tls");
  await check("test message");
  await page.locator("dialog .primary").click();
  await shows("dialog .refusal", "535");
  await inspect("email-refused");
  await fill({ Password: MARKER + "mail" });
  await check("test message");
  await confirm("Add");
  assert.equal(mail.mails.length, 1);
  await shows("[aria-labelledby=integrations]", "ops@corp.example");
  await inspect("integrations");
  await screenshot("integrations", "[aria-labelledby=integrations]");
});

test("a new address needs the password again, and a new recipient does not", async () => {
  await button("Change BMC node1").click();
  await fill({ Address: bmcs.node2.url });
  await check("enter the password again");
  await button("Close").click();
  await button("Change email ops").click();
  await fill({ To: "night@corp.example" });
  await check("test message");
  await confirm("Change");
  assert.match(mail.mails.at(-1), /^To: night@corp.example$/m);
});

test("the command adds a BMC, and a backup restores it to a node that has lost its keys", async () => {
  const [backup, password] = [join(home, "cluster.backup"), join(home, "password")];
  const remove = () => drover("integration", "remove", "bmc", victim);
  const set = (...more) => drover("integration", "set", "bmc", victim, `url=${bmcs[victim].url}`, "user=drover", ...more);
  writeFileSync(password, MARKER + victim);
  await remove();
  const refusalOf = (...more) => set(...more).then(JSON.stringify, String);
  assert.match(await refusalOf("password=visible"), /others can read a command line/);
  const trust = `fingerprint=${bmcs[victim].fingerprint}`;
  assert.match(await refusalOf(`passwordFile=${password}`, "--yes"), new RegExp(`add ${trust}`));
  answers.push(JSON.stringify(await set(`passwordFile=${password}`, trust, "--yes")));
  rmSync(password);
  await drover("backup", backup);
  await remove();
  rmSync(keysOf(survivors[1]));
  assert.deepEqual((await drover("restore", backup, "--yes")).effects, [`add bmc ${victim}`]);
  await eventually(() => assert.ok(existsSync(keysOf(survivors[1]))));
});

test("a host that no other node hears is powered off, and one mail says where its VM runs", async (context) => {
  const vmOf = async (isWanted) => (await drover("status")).vms.find(isWanted);
  const { name } = await vmOf((vm) => vm.node === victim);
  // Its guest runs on and keeps its disks, so only the BMC can release the VM.
  processes[victim].forEach((pid) => process.kill(pid, "SIGSTOP"));
  await eventually(() => assert.ok(bmcs[victim].isOff));
  assert.ok(survivors.every((node) => !bmcs[node].isOff));
  const failovers = () => mail.mails.filter((text) => text.includes(name) && text.includes("restarted"));
  await eventually(() => assert.equal(failovers().length, 1, mail.mails.join("\n\n")));
  context.diagnostic(mail.mails.slice(1).join("\n\n"));
  const { node, state } = await vmOf((vm) => vm.name === name);
  assert.equal(state, "Running");
  assert.match(failovers()[0], new RegExp(`${name}.*${node}|${node}.*${name}`));
  assert.match(subjects()[mail.mails.indexOf(failovers()[0])], new RegExp(victim));
  await open("Hosts");
  await inspect("fenced");
});

test("no secret is in an answer, a mail, a backup, a bundle or any file of the nodes", async () => {
  const bundle = join(home, "bundle.zip");
  await drover("support-bundle", bundle, "--config", join(CLUSTER, "node1.yaml"));
  execFileSync("jar", ["xf", bundle], { cwd: home });
  for (const command of ["status", "events", "integration list"]) answers.push(JSON.stringify(await drover(...command.split(" "))));
  writeFileSync(join(home, "answers"), [...(await Promise.all(answers)), ...mail.mails].join("\n"));
  const filesWith = (text) =>
    spawnSync("grep", ["-rlF", "--devices=skip", text, home], { encoding: "utf8" }).stdout.split("\n").filter(Boolean);
  assert.ok(
    filesWith("night@corp.example").some((file) => file.includes("zookeeper")),
    "the search reads the cluster database",
  );
  assert.deepEqual(filesWith(MARKER), []);
  const keyFiles = NODES.map(keysOf);
  assert.deepEqual(filesWith(readFileSync(keysOf("node1"), "ascii").trim()).sort(), keyFiles);
});

test("an agent that restarts without ZooKeeper still sends mail", async () => {
  survivors.forEach(kill);
  const sent = mail.mails.length;
  startAgent("node1");
  await eventually(() => assert.match(subjects().slice(sent).join("\n"), /CRITICAL/));
});

test("the web UI is accessible, fits each screen, and has no error", () => assert.deepEqual(complaints, []));
