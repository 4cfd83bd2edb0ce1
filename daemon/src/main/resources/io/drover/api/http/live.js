// Everything that talks to an agent: the stream of snapshots, calls, and the move to another agent.

/** @import * as api from "./api.js" */

/**
 * What an agent streams: a status that is cut down to one view, and totals of the whole. LiveStatus.java makes it.
 * @typedef {object} Snapshot
 * @property {api.GetStatusResponse} status
 * @property {string} name the visitor's
 * @property {string} role the visitor's
 * @property {boolean} hasLogin
 * @property {string[]} others the origins of other agents' pages
 * @property {Failover[]} failovers
 * @property {Failover | null} replicaFailover
 * @property {Cause[]} causes the first of all `problems`
 * @property {number} problems
 * @property {number} guarded
 * @property {number} recoverable
 * @property {number} unguarded
 * @property {number} off
 * @property {number} outside
 * @property {number} roles
 * @property {number} guardedRoles
 * @property {{name: string, vms: number, isDraining: boolean}} [occupied] a host that looks ready for a reboot, and is not
 * @property {"good" | "busy" | "warn" | "bad"} mood
 * @property {number} openNodes
 * @property {Counts} nodes by state
 * @property {Counts} vms by state
 * @property {Record<string, Counts>} steps by operation and state
 * @property {Counts} hosted VMs by host, in the Hosts view
 * @property {string[]} targets the hosts that take VMs, in a view with the table of VMs
 * @property {number} matching the items of the view's list, on all `pages`
 * @property {number} page
 * @property {number} pages
 */

/**
 * A cause of trouble, with all the problems that follow from it.
 * @typedef {{title: string, isCritical: boolean, isPlanned: boolean, kind: string, cause: string, remedy: string, subject: string,
 *   steps: api.RemedyStep[], why?: string, nodes: string[], vms: string[], vmCount: number, count: number,
 *   details: {text: string, steps: api.RemedyStep[]}[]}} Cause
 */

/**
 * @typedef {api.FailoverSummary} Failover
 * @typedef {Record<string, number>} Counts
 * @typedef {{view: string} & Record<string, string>} Place a view and its parameters, as the address names them
 * @typedef {api.ClusterService & api.AccessService} Answers by method
 * @typedef {Pick<api.Problem, "what" | "why" | "remedies"> & {kind?: string, code?: string, remedySteps?: api.RemedyStep[]}} Problem
 */

/**
 * @template Answer
 * @typedef {{answer: Answer, problem?: undefined} | {answer?: undefined, problem: Problem}} Result
 */

/** Longer than an agent takes to give up on a lost coordinator and answer by itself. */
const SILENCE_MILLIS = 7000;
const FAILURE_MILLIS = 1500;
const RELOAD_MILLIS = 2000;

/**
 * The latest snapshot, the view it was made for, and whether the agent has stopped answering.
 * @type {{snapshot?: Snapshot, view?: string, isLost: boolean}}
 */
export const live = { snapshot: undefined, view: undefined, isLost: false };

/** @type {Map<string, {key: unknown, result: object, at: number}>} */
const loaded = new Map();
let changed = () => {};
/** @type {EventSource | undefined} */
let stream;
/** @type {number | undefined} */
let watchdog;

/** @param {() => void} listener */
export function onChange(listener) {
  changed = listener;
}

/** Draws the page again, after a change that did not come from the agent. */
export const redraw = () => changed();

/**
 * The agent answers the page's own address with the way to get in.
 * @param {Response} response
 */
function leaveIfLoggedOut(response) {
  if (response.status === 401) location.reload();
  return response;
}

export const logOut = () => fetch("logout", { method: "POST" }).finally(() => location.replace("/"));

/**
 * Asks the agent for the snapshots that a place of the page needs.
 * @param {Place} place
 */
export function follow(place) {
  stream?.close();
  stream = new EventSource("live?" + new URLSearchParams(place));
  let hasFailed = false;
  let hasReopened = false;
  /** @param {number} millis */
  const expect = (millis) => {
    clearTimeout(watchdog);
    watchdog = setTimeout(() => lose(place), millis);
  };
  /**
   * Only a snapshot is a sign of life: an agent that hangs still accepts connections.
   * @param {() => Snapshot} read
   */
  const take = (read) => {
    hasFailed = hasReopened = false;
    const begun = performance.now();
    Object.assign(live, { snapshot: read(), view: place.view, isLost: false });
    expect(SILENCE_MILLIS);
    changed();
    performance.clearMeasures("update");
    performance.measure("update", { start: begun });
  };
  stream.onmessage = (event) => take(() => JSON.parse(event.data));
  stream.addEventListener("changes", (event) => take(() => withChanges(live.snapshot, JSON.parse(event.data))));
  // The agent ends each stream after a while, so one error is no failure yet.
  stream.onerror = () => {
    if (!hasFailed) expect(FAILURE_MILLIS);
    // A browser gives up on a stream that is refused, and does not say why.
    if (stream?.readyState === EventSource.CLOSED) fetch("healthz").then(leaveIfLoggedOut, () => {});
    hasFailed = true;
  };
  stream.onopen = () => {
    if (!hasReopened) expect(SILENCE_MILLIS);
    hasReopened = true;
  };
  expect(SILENCE_MILLIS);
}

/**
 * Returns a copy of a snapshot with the changes that JsonChanges.java has listed.
 * @param {Snapshot | undefined} snapshot
 * @param {[(string | number)[], unknown?][]} changes
 * @returns {Snapshot}
 */
function withChanges(snapshot, changes) {
  /** @type {any} */
  const next = structuredClone(snapshot);
  for (const [path, value] of changes) {
    const parent = path.slice(0, -1).reduce((node, name) => node[name], next);
    const last = path[path.length - 1];
    if (value === undefined) delete parent[last];
    else parent[last] = value;
  }
  return next;
}

/**
 * Goes on at the first other agent that answers, or else keeps trying this one.
 * @param {Place} place
 */
async function lose(place) {
  live.isLost = true;
  changed();
  /** @param {string} origin */
  const reach = async (origin) => {
    await fetch(origin + "/healthz", { mode: "no-cors", credentials: "include", signal: AbortSignal.timeout(2000) });
    return origin;
  };
  const lost = stream;
  const other = await Promise.any((live.snapshot?.others ?? []).map(reach)).catch(() => undefined);
  if (!live.isLost || stream !== lost) return;
  if (other) location.replace(other + "/" + location.hash);
  else follow(place);
}

/**
 * Calls a method of the API. Resolves to {answer} or {problem}; never rejects.
 * @type {<Method extends keyof Answers>(method: Method, request: object, key?: string) => Promise<Result<Answers[Method]>>}
 */
export const call = (method, request, key) => send(method, request, key ? { "Idempotency-Key": key } : {});

/**
 * @param {string} method
 * @param {object} request
 * @param {Record<string, string>} headers
 * @param {{answer?: object, tag?: string}} [known] the last answer to the same request, which is not sent again
 * @returns {Promise<any>}
 */
async function send(method, request, headers, known = {}) {
  try {
    const response = await fetch("api/v1/" + method, {
      method: "POST",
      headers: { "Content-Type": "application/json", ...headers, ...(known.tag && { "If-None-Match": known.tag }) },
      body: JSON.stringify(request),
    }).then(leaveIfLoggedOut);
    if (response.status === 304) return known;
    const body = await response.json();
    return response.ok ? { answer: body, tag: response.headers.get("ETag") } : { problem: body };
  } catch {
    return {
      problem: {
        what: "the agent is not responding",
        why: "if you requested a change, it may or may not have been applied",
        remedies: ["try again"],
      },
    };
  }
}

/**
 * Returns the last result of a query, and repeats the query in the background if that is old. A view that asks a method
 * twice gives each query a `slot`.
 * @template {keyof Answers} Method
 * @param {Method} method
 * @param {object} [request]
 * @param {{key?: unknown, reloadMillis?: number, slot?: string}} [options]
 * @returns {Partial<Result<Answers[Method]>>}
 */
export function load(method, request = {}, { key = JSON.stringify(request), reloadMillis = RELOAD_MILLIS, slot = "" } = {}) {
  const last = loaded.get(method + slot);
  const entry = last && last.key === key ? last : { key, result: {}, at: -Infinity };
  loaded.set(method + slot, entry);
  if (performance.now() - entry.at > reloadMillis) {
    entry.at = Infinity;
    send(method, request, {}, entry.result).then((result) => {
      Object.assign(entry, { result, at: performance.now() });
      changed();
    });
  }
  return entry.result;
}
