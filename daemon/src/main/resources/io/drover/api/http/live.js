// Everything that talks to an agent: the stream of snapshots, calls, and the move to another agent.

/** Longer than an agent takes to give up on a lost coordinator and answer by itself. */
const SILENCE_MILLIS = 7000;
const FAILURE_MILLIS = 1500;
const RELOAD_MILLIS = 2000;

/** The latest snapshot, the view it was made for, and whether the agent has stopped answering. */
export const live = { snapshot: undefined, view: undefined, isLost: false };

const loaded = new Map();
let changed = () => {};
let stream;
let watchdog;

export function onChange(listener) {
  changed = listener;
}

/** Draws the page again, after a change that did not come from the agent. */
export const redraw = () => changed();

/** The agent answers the page's own address with the way to get in. */
function leaveIfLoggedOut(response) {
  if (response.status === 401) location.reload();
  return response;
}

export const logOut = () => fetch("logout", { method: "POST" }).finally(() => location.replace("/"));

/** Asks the agent for the snapshots that a place of the page needs. */
export function follow(place) {
  stream?.close();
  stream = new EventSource("live?" + new URLSearchParams(place));
  let hasFailed = false;
  let hasReopened = false;
  const expect = (millis) => {
    clearTimeout(watchdog);
    watchdog = setTimeout(() => lose(place), millis);
  };
  // Only a snapshot is a sign of life: an agent that hangs still accepts connections.
  stream.onmessage = (event) => {
    hasFailed = hasReopened = false;
    const begun = performance.now();
    Object.assign(live, { snapshot: JSON.parse(event.data), view: place.view, isLost: false });
    expect(SILENCE_MILLIS);
    changed();
    performance.clearMeasures("update");
    performance.measure("update", { start: begun });
  };
  // The agent ends each stream after a while, so one error is no failure yet.
  stream.onerror = () => {
    if (!hasFailed) expect(FAILURE_MILLIS);
    // A browser gives up on a stream that is refused, and does not say why.
    if (stream.readyState === EventSource.CLOSED) fetch("healthz").then(leaveIfLoggedOut, () => {});
    hasFailed = true;
  };
  stream.onopen = () => {
    if (!hasReopened) expect(SILENCE_MILLIS);
    hasReopened = true;
  };
  expect(SILENCE_MILLIS);
}

/** Goes on at the first other agent that answers, or else keeps trying this one. */
async function lose(place) {
  live.isLost = true;
  changed();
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

/** Calls a method of the API. Resolves to {answer} or {problem}; never rejects. */
export async function call(method, request, key) {
  try {
    const response = await fetch("api/v1/" + method, {
      method: "POST",
      headers: { "Content-Type": "application/json", ...(key && { "Idempotency-Key": key }) },
      body: JSON.stringify(request),
    }).then(leaveIfLoggedOut);
    return { [response.ok ? "answer" : "problem"]: await response.json() };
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
 */
export function load(method, request = {}, { key = JSON.stringify(request), reloadMillis = RELOAD_MILLIS, slot = "" } = {}) {
  if (loaded.get(method + slot)?.key !== key) loaded.set(method + slot, { key, result: {}, at: -Infinity });
  const entry = loaded.get(method + slot);
  if (performance.now() - entry.at > reloadMillis) {
    entry.at = Infinity;
    call(method, request).then((result) => {
      Object.assign(entry, { result, at: performance.now() });
      changed();
    });
  }
  return entry.result;
}
