// Turns the cluster's plan to evict a dead host into calls. Each plan starts from the present state, so it can be repeated.
import { sentence } from "./format.js";
import { call } from "./live.js";

/**
 * @typedef {{kind?: string, code?: string, what: string, why: string, remedies: string[]}} Problem
 * @typedef {{name: string, state: string, witness: boolean, heardAgo?: number, vms: string[], remainingVms: {name: string, note: string}[]}} Host
 * @typedef {{text: string, method: string, request: object, waits?: boolean}} Step A step that waits is a dry run, repeated until it passes.
 * @typedef {{steps: Step[], notes: string[], problem?: Problem}} Plan
 */

/** @type {(method: string, request: object) => Promise<{answer?: any, problem?: Problem}>} */
export const send = (method, request) => call(/** @type {keyof import("./live.js").Answers} */ (method), request);

/** @type {(step: Step) => Promise<Problem | undefined>} */
const objection = async ({ method, request }) => (await send(method, { ...request, context: { dryRun: true, reason: "preview" } })).problem;

/** @type {(problem: Problem) => Plan} */
const refused = (problem) => ({ steps: [], notes: [], problem });

const hasTls = () => location.protocol === "https:";

/** @type {(host: Host) => Promise<Plan>} */
export async function planConfirmation({ name }) {
  const step = {
    text: `Record that ${name} is powered off, so that its VMs may start on other hosts`,
    method: "ConfirmNodeDead",
    request: { node: name },
  };
  const problem = await objection(step);
  return problem ? refused(problem) : { steps: [step], notes: [] };
}

/** @type {Record<string, string>} */
const METHODS = { confirm_dead: "ConfirmNodeDead", remove_voter: "RemoveVoter", remove_node: "RemoveNode" };

/** @type {(host: Host) => Promise<Plan>} */
export async function planEviction({ name: node }) {
  const { answer: plan, problem } = await call("PlanEviction", { node, poweredOff: true });
  if (problem) return refused(problem);
  /** @type {Step[]} */
  const steps = plan.steps.map(({ text, action }) => ({
    text: sentence(text),
    method: METHODS[action?.kind ?? ""],
    request: action?.options.some(({ key }) => key === "force") ? { node, force: true } : { node },
  }));
  const revocations = plan.certificates.map((certificate) => ({
    text: `Revoke the certificates of ${certificate}`,
    method: "RevokeCertificate",
    request: { certificate, force: true },
  }));
  // A revocation may end this login. The host is removed after it, so that its button is still there for a second attempt.
  const removal = steps.splice(-1);
  const wait = removal.map((step) => ({ ...step, text: `Wait until ${node} has no VMs and no vote`, waits: true }));
  return { steps: [...steps, ...wait, ...revocations, ...removal], notes: plan.notes.map(sentence) };
}

/** @type {(host: Host, successor: string) => Promise<Plan>} */
export async function planReplacement(host, successor) {
  const plan = await planEviction(host);
  if (plan.problem) return plan;
  const token = {
    text: `Create a join token for ${successor}`,
    method: "CreateJoinToken",
    request: { node: successor, replacesNode: host.name },
  };
  const problem = hasTls() ? await objection(token) : undefined;
  if (problem && problem.code !== "external_pki") return refused(problem);
  if (hasTls() && !problem) plan.steps.push(token);
  else plan.notes.push(`This cluster does not use join tokens. Configure the agent of ${successor} like the others, and start it.`);
  if (successor !== host.name)
    plan.notes.push(`If racks, preferred owners or possible owners list ${host.name}, add ${successor} to them yourself.`);
  return plan;
}
