// Picks the view that the address names, and draws it again whenever the agent sends something new.
// Templates insert what comes from the cluster as text, never as markup.
import { html, nothing, render } from "./lit-html.js";
import { words } from "./format.js";
import { follow, live, logOut, onChange } from "./live.js";
import { overview } from "./overview.js";
import { hosts } from "./hosts.js";
import { host } from "./host.js";
import { vms } from "./vms.js";
import { vm } from "./vm.js";
import { availability } from "./availability.js";
import { discover } from "./discover.js";
import { operations } from "./operations.js";
import { timeline } from "./timeline.js";
import { incident } from "./incident.js";
import { placement } from "./placement.js";
import { capacity } from "./capacity.js";
import { settings } from "./settings.js";
import { banner } from "./failover.js";
import { control } from "./controls.js";
import { setControl } from "./remedy.js";

/** @import {Place, Snapshot} from "./live.js" */

/**
 * No element may have one of these names as its id, or the browser would scroll there, past the problems.
 * @type {Record<string, (snapshot: Snapshot, place: Place) => unknown>}
 */
const VIEWS = { hosts, host, vms, vm, discover, operations, placement, capacity, availability, timeline, incident, settings };
const TABS = {
  hosts: "Hosts",
  vms: "VMs",
  discover: "Discover",
  operations: "Operations",
  placement: "Placement",
  capacity: "Capacity",
  availability: "Uptime",
  timeline: "History",
  incident: "Incidents",
  settings: "Settings",
};

/** @type {() => Place} */
function place() {
  const [name, query] = location.hash.slice(1).split("?");
  return { view: Object.hasOwn(VIEWS, name) ? name : "hosts", ...Object.fromEntries(new URLSearchParams(query)) };
}

// A view keeps its search field when a link or a tab changes the filter, and the field would go on showing the typed text.
addEventListener("hashchange", () => {
  const field = /** @type {HTMLInputElement | null} */ (document.querySelector("main input[type=search]"));
  if (field && field !== document.activeElement) field.value = place().filter ?? "";
});

/** @param {Snapshot} snapshot */
const visitor = ({ name, role, hasLogin }) => html`
  <p class="visitor"><span><b>${name}</b> <small>${role}</small></span> ${hasLogin ? html`<button @click=${logOut}>Log out</button>` : nothing}</p>`;

function draw() {
  const here = place();
  const { snapshot } = live;
  const tab = { vm: "vms", host: "hosts" }[here.view] ?? here.view;
  if (snapshot) document.title = `${snapshot.status.cluster}: ${words(snapshot.status.health)} · Drover`;
  render(
    html`
    <header>
      <img src="icon.svg" alt="Drover" width="28" height="28">
      <h1>${snapshot?.status.cluster ?? "Drover"}</h1>
      <nav aria-label="Views">
        ${Object.entries(TABS).map(([name, title]) => html`<a href="#${name}" aria-current=${name === tab ? "page" : nothing}>${title}</a>`)}
      </nav>
      <p class="contact ${live.isLost ? "bad" : "good"}" role="status">
        ${live.isLost ? "Disconnected: data may be outdated" : snapshot ? `Connected to ${snapshot.status.answeredBy}` : "Connecting"}
      </p>
      ${snapshot ? visitor(snapshot) : nothing}
    </header>
    <main class=${live.isLost ? "stale" : ""}>
      ${snapshot ? [here.view === "hosts" ? banner(snapshot) : nothing, overview(snapshot), live.view === here.view ? VIEWS[here.view](snapshot, here) : nothing] : nothing}
    </main>
    <footer>
      <a href="status.json">status.json</a> <a href="metrics">Metrics</a> <a href="api/v1/openapi.json">API</a>
    </footer>`,
    /** @type {HTMLElement} */ (document.getElementById("page")),
  );
}

function navigate() {
  follow(place());
  draw();
}

setControl(control);
onChange(draw);
addEventListener("hashchange", navigate);
navigate();
