// Emulates the Redfish BMCs of hv1 to hv3, at 127.84.1.N, for Follow-HostProcedures.ps1. A host is off while its folder
// has the file "off". A reset request creates a file such as "ForceOff-requested" there, and the test carries it out.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import { redfish } from "./redfish.mjs";

const folder = process.env.STAND_IN;
const read = (name) => readFileSync(`${folder}/${name}`, "utf8").trim();

for (const number of [1, 2, 3]) {
  const service = redfish({
    serial: `EMULATED-HV${number}`,
    accepts: (password) => password === read("bmc.password"),
    isOff: () => existsSync(`${folder}/hv${number}/off`),
    reset: (type) => writeFileSync(`${folder}/hv${number}/${type}-requested`, ""),
  });
  createServer({ key: read("bmc.key"), cert: read("bmc-ca.pem") }, service).listen(443, `127.84.1.${number}`);
}
