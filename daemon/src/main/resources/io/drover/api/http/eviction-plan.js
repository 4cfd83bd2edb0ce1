// Plans the calls that take a dead host out of the cluster. Each plan starts from the present state, so it can be repeated.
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

/** @type {(host: Host) => Promise<Plan>} */
async function planRevocations({ name }) {
  if (!hasTls()) return { steps: [], notes: [`This cluster is unauthenticated, so ${name} rejoins if its agent starts again.`] };
  const { answer, problem } = await send("ListCertificates", {});
  if (problem) return refused(problem);
  /** @type {{name: string, role: string, revoked: boolean}[]} */
  const all = answer.certificates;
  const own = all.filter((each) => each.name === { agent: name, administrator: "admin@" + name }[each.role]);
  const holders = new Set(own.filter((each) => !each.revoked).map((each) => each.name));
  const unlessWiped = `The disks of ${name} still hold the cluster's secrets. Unless you wipe them,`;
  const changePasswords = "change the BMC and mail passwords and the webhook secrets.";
  return {
    steps: [...holders].map((certificate) => ({
      text: `Revoke the certificates of ${certificate}`,
      method: "RevokeCertificate",
      request: { certificate, force: true },
    })),
    notes: own.length
      ? [`${unlessWiped} run "drover certs replace-ca", and then ${changePasswords}`]
      : [
          `The cluster has no record of a certificate for ${name}. Revoke it by its serial number: drover certs revoke SERIAL`,
          `${unlessWiped} ${changePasswords}`,
        ],
  };
}

/** @type {(host: Host) => Promise<Plan>} */
export async function planEviction(host) {
  const node = host.name;
  const removal = { text: `Evict ${node} from the cluster`, method: "RemoveNode", request: { node, force: true } };
  if (!["Down", "Isolated"].includes(host.state)) {
    const remedies = ["drain the host and shut it down first"];
    return refused({ what: `the host cannot be evicted yet`, why: "it is running", remedies });
  }
  const steps = [];
  if (host.state === "Isolated" || host.vms.length) {
    const confirmation = await planConfirmation(host);
    if (confirmation.problem) return refused((host.state === "Down" && (await objection(removal))) || confirmation.problem);
    steps.push(...confirmation.steps);
  }
  const vote = { text: `Remove the quorum vote of ${node}`, method: "RemoveVoter", request: { node } };
  const problem = await objection(vote);
  if (!problem) steps.push(vote);
  else if (problem.code !== "not_a_voter") return refused(problem);
  const revocations = await planRevocations(host);
  if (revocations.problem) return revocations;
  // A revocation may end this login. The host is removed after it, so that its button is still there for a second attempt.
  steps.push({ ...removal, text: `Wait until ${node} has no VMs and no vote`, waits: true }, ...revocations.steps, removal);
  return { steps, notes: revocations.notes };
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
