// Turns the same change of several VMs into one request, and collects its results.
import { call } from "./live.js";

/** @import * as api from "./api.js" */
/** @import {Problem} from "./live.js" */

/** @typedef {{method: "AddVms" | "SetVms" | "RemoveVms" | "StartVms" | "StopVms" | "RestartVms" | "MigrateVms", request: object}} Wish */

/** @type {Record<string, Wish["method"] | undefined>} */
const METHODS = {
  AddVm: "AddVms",
  SetVm: "SetVms",
  RemoveVm: "RemoveVms",
  StartVm: "StartVms",
  StopVm: "StopVms",
  RestartVm: "RestartVms",
  MigrateVm: "MigrateVms",
};

/**
 * Returns the one request for these, if there are several that differ only in their VM.
 * @type {(single: string, requests: any[]) => Wish | undefined}
 */
export function wishOf(single, requests) {
  const method = METHODS[single];
  if (!method || requests.length < 2) return undefined;
  if (method === "AddVms") return { method, request: { vms: requests } };
  const options = requests.map((request) => ({ ...request, vm: undefined }));
  if (new Set(options.map((each) => JSON.stringify(each))).size > 1) return undefined;
  const vms = requests.map(({ vm }) => vm);
  return { method, request: method === "MigrateVms" ? { vms, move: options[0] } : { vms, ...options[0] } };
}

/** @param {api.VmResult} result */
const answerOf = ({ added, changed, removed, started, stopped, restarted, migrated }) =>
  added ?? changed ?? removed ?? started ?? stopped ?? restarted ?? migrated;

/**
 * Makes the request, and repeats it until `each` has got every VM's result. The cluster goes on if the page does not.
 * @type {(wish: Wish, context: object, key: string, each: (index: number, outcome: {answer?: object, problem?: Problem}) => void,
 *   goesOn: () => boolean) => Promise<{preview?: string, problem?: Problem}>}
 */
export async function carryOut({ method, request }, context, key, each, goesOn) {
  for (let skip = 0; ;) {
    const { answer, problem } = await call(method, { ...request, context, skip }, key);
    if (!answer) return { problem };
    for (const result of answer.results) each(skip++, { answer: answerOf(result), problem: result.refusal });
    if (!goesOn() || skip >= answer.total) return { preview: answer.preview };
  }
}
