// BMCs and email are set up in the web UI of SecuredClusterIT. IntegrationSteps.java has the servers, and runs these in order.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { button, closeTab, confirm, drover, field, inspect, journey, open, openTab, page, screenshot, shows, visit } from "./driver.js";

// The marker is part of every password, right or wrong.
const { PASSWORD, MARKER, MAIL_SERVER, MAIL_CA } = process.env;
const NODES = ["node1", "node2", "node3"];
const bmcs = Object.fromEntries(NODES.map((node) => [node, bmcOf(node)]));
const answers = [];

const inPairs = (digits) => digits.match(/../g).join(":");

function bmcOf(node) {
  const [url, fingerprint] = process.env["BMC_OF_" + node].split(" ");
  return { url, fingerprint };
}

async function fill(values) {
  for (const [label, value] of Object.entries(values)) await field(label).fill(value);
}

async function check(expected) {
  await button("Check").click();
  await shows("dialog .preview", expected);
}

before(async () => {
  await openTab();
  page.on("response", (response) => response.request().method() === "POST" && answers.push(response.text().catch(() => "")));
  await visit("node1");
  await open("Settings");
});

after(async () => {
  const texts = await Promise.all(answers);
  await closeTab();
  assert.deepEqual(
    texts.filter((text) => text.includes(MARKER)),
    [],
  );
});

test("the BMC of another host is refused, and gets no password before it is trusted", async () => {
  await button("Add BMC").click();
  await fill({ Host: "node1", Address: bmcs.node2.url, User: "drover", Password: PASSWORD });
  await check(inPairs(bmcs.node2.fingerprint));
  await journey("assertNoRequest", "node2");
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
    await fill({ Host: node, Address: bmcs[node].url, User: "drover", Password: PASSWORD });
    await field("Password").press("Enter");
    await shows("dialog .preview", inPairs(bmcs[node].fingerprint));
    await check("the same serial number");
    await screenshot("add-bmc");
    await confirm("Add");
  }
});

test("email is added only once its test message is accepted", async () => {
  await button("Add email").click();
  await fill({ Name: "ops", "Mail server": MAIL_SERVER, From: "drover@corp.example", To: "ops@corp.example", User: "drover" });
  await fill({ Password: MARKER + "wrong", "CA certificate (PEM)": MAIL_CA });
  await field("Encryption").selectOption("tls");
  await check("test message");
  await page.locator("dialog .primary").click();
  await shows("dialog .refusal", "535");
  assert.ok((await drover("integration", "list")).every(({ type }) => type !== "email"));
  await inspect("email-refused");
  await fill({ Password: PASSWORD });
  await check("test message");
  await confirm("Add");
  await journey("assertMailTo", "ops@corp.example");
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
  await journey("assertMailTo", "night@corp.example");
});
