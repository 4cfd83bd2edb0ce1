// The least that a Redfish BMC needs for fencing.
import { json } from "node:stream/consumers";

const SYSTEMS = "/redfish/v1/Systems";
const SYSTEM = `${SYSTEMS}/1`;
const RESET = `${SYSTEM}/Actions/ComputerSystem.Reset`;

async function answer({ serial, accepts, isOff, reset }, request) {
  switch (request.url) {
    case "/redfish/v1/":
      return [200, { RedfishVersion: "1.6.0" }];
    case "/redfish/v1/SessionService/Sessions": {
      const { UserName, Password } = await json(request);
      return [UserName === "drover" && accepts(Password) ? 201 : 401, {}];
    }
    case SYSTEMS:
      return [200, { Members: [{ "@odata.id": SYSTEM }] }];
    case SYSTEM:
      return [200, { SerialNumber: serial, PowerState: isOff() ? "Off" : "On", Actions: { "#ComputerSystem.Reset": { target: RESET } } }];
    case RESET:
      await reset((await json(request)).ResetType);
      return [200, {}];
    default:
      return [404, {}];
  }
}

/** Returns the request handler for a server with `serial`, `accepts(password)`, `isOff()` and `reset(type)`. */
export const redfish = (server) => async (request, response) => {
  const [status, body] = await answer(server, request).catch(() => [400, {}]);
  response.writeHead(status, { "Content-Type": "application/json", "X-Auth-Token": "test" }).end(JSON.stringify(body));
};
