// Emulates the Redfish BMCs of hv1 to hv3, at 127.84.1.N, for Follow-HostProcedures.ps1. A host is off while its folder
// has the file "off". A reset request creates a file such as "ForceOff-requested" there, and the test carries it out.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import { json } from "node:stream/consumers";

const folder = process.env.STAND_IN;
const read = (name) => readFileSync(`${folder}/${name}`, "utf8").trim();
const SYSTEMS = "/redfish/v1/Systems";
const SYSTEM = `${SYSTEMS}/1`;
const RESET = `${SYSTEM}/Actions/ComputerSystem.Reset`;

async function answer(number, request) {
  switch (request.url) {
    case "/redfish/v1/":
      return [200, { RedfishVersion: "1.6.0" }];
    case "/redfish/v1/SessionService/Sessions": {
      const { UserName, Password } = await json(request);
      return [UserName === "drover" && Password === read("bmc.password") ? 201 : 401, {}];
    }
    case SYSTEMS:
      return [200, { Members: [{ "@odata.id": SYSTEM }] }];
    case SYSTEM: {
      const PowerState = existsSync(`${folder}/hv${number}/off`) ? "Off" : "On";
      return [200, { SerialNumber: `7B5VMJ${number}`, PowerState, Actions: { "#ComputerSystem.Reset": { target: RESET } } }];
    }
    case RESET:
      writeFileSync(`${folder}/hv${number}/${(await json(request)).ResetType}-requested`, "");
      return [200, {}];
    default:
      return [404, {}];
  }
}

for (const number of [1, 2, 3]) {
  createServer({ key: read("bmc.key"), cert: read("bmc-ca.pem") }, async (request, response) => {
    const [status, body] = await answer(number, request).catch(() => [400, {}]);
    response.writeHead(status, { "Content-Type": "application/json", "X-Auth-Token": "test" }).end(JSON.stringify(body));
  }).listen(443, `127.84.1.${number}`);
}
