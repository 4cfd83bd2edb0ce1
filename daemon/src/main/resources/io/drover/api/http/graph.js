// Graphs of the processors and the memory of a host or VM over the last day, with its moves and failures marked.
import { html, nothing } from "./lit-html.js";
import { section, size } from "./format.js";
import { whenLoaded } from "./remedy.js";
import { load } from "./live.js";

/** @import Plot from "./uplot.js" */
/** @import * as api from "./api.js" */
/** @typedef {{at: number, isFailure: boolean}} Mark */
/** @typedef {{times: number[], values: (number | null)[], most: number, format: (value: number) => string, marks: Mark[]}} Content */

const HEIGHT = 150;
const RELOAD_MILLIS = 30_000;
const DAY_SECONDS = 24 * 60 * 60;

/** A young history is shown over no less than this. */
const LEAST_SECONDS = 30 * 60;

/** Samples come each minute. The line breaks where they are further apart. */
const GAP_SECONDS = 150;

const THEME = matchMedia("(prefers-color-scheme: dark)");
const CLOCK = new Intl.DateTimeFormat(undefined, { hour: "2-digit", minute: "2-digit", hourCycle: "h23" });
/** @param {number} seconds */
const clock = (seconds) => CLOCK.format(seconds * 1000);

/** Draws its `content`. The library is fetched when the first graph is shown. */
class Graph extends HTMLElement {
  /** @type {Content} */
  #content = { times: [], values: [], most: 1, format: String, marks: [] };
  /** @type {Plot | undefined} */
  #plot;
  #redraw = () => this.#draw();
  #resizes = new ResizeObserver(this.#redraw);

  /** @param {Content} next */
  set content(next) {
    if (JSON.stringify(next) === JSON.stringify(this.#content)) return;
    this.#content = next;
    this.#draw();
  }

  connectedCallback() {
    this.#resizes.observe(this);
    THEME.addEventListener("change", this.#redraw);
  }

  disconnectedCallback() {
    this.#resizes.disconnect();
    THEME.removeEventListener("change", this.#redraw);
    this.#plot?.destroy();
  }

  /** @param {string} name */
  #colour = (name) => () => getComputedStyle(this).getPropertyValue("--" + name);

  async #draw() {
    const { default: Plot } = await import("./uplot.js");
    if (!this.isConnected || !this.clientWidth) return;
    const { times, values, most, format } = this.#content;
    const last = times[times.length - 1];
    const line = { stroke: this.#colour("line"), width: 1 };
    const axis = { stroke: this.#colour("muted"), grid: line, ticks: { show: false } };
    /** @type {Plot.Options} */
    const options = {
      width: this.clientWidth,
      height: HEIGHT,
      legend: { show: false },
      cursor: { y: false, drag: { x: false } },
      scales: { x: { range: [Math.max(last - DAY_SECONDS, Math.min(times[0], last - LEAST_SECONDS)), last] }, y: { range: [0, most] } },
      axes: [
        { ...axis, size: 28, space: 70, values: (plot, ticks) => ticks.map(clock) },
        { ...axis, size: 68, splits: [0, most / 2, most], values: (plot, ticks) => ticks.map(format) },
      ],
      series: [{}, { stroke: this.#colour("accent"), fill: this.#colour("wash"), width: 2, points: { show: times.length < 3 } }],
      hooks: { draw: [(plot) => this.#mark(plot)], setCursor: [(plot) => this.#tell(plot)] },
    };
    this.#plot?.destroy();
    this.#plot = new Plot(options, [times, values], this);
  }

  /** @param {Plot} plot */
  #mark(plot) {
    const { ctx, bbox, scales } = plot;
    const { min = -Infinity, max = Infinity } = scales.x;
    for (const { at, isFailure } of this.#content.marks.filter(({ at }) => at >= min)) {
      ctx.fillStyle = this.#colour(isFailure ? "bad" : "good")();
      ctx.fillRect(plot.valToPos(Math.min(at, max), "x", true) - 1, bbox.top, 2, isFailure ? bbox.height : bbox.height / 4);
    }
  }

  /** @param {Plot} plot */
  #tell({ cursor: { idx } }) {
    const { times, values, format } = this.#content;
    this.dataset.reading = idx == null || values[idx] === null ? "" : `${clock(times[idx])}  ${format(values[idx])}`;
  }
}
customElements.define("drover-graph", Graph);

const FAILURES = ["vm_lost_its_host", "vm_crashed", "vm_hung", "vm_given_up", "node_fenced", "hardware_fault", "storage_lost"];

/** @param {api.Event[]} events */
const marksOf = (events) =>
  events
    .filter(({ kind }) => kind === "migration" || FAILURES.includes(kind))
    .map(({ at, kind }) => ({ at: Date.parse(at) / 1000, isFailure: kind !== "migration" }));

/**
 * @type {(title: string, points: api.LoadPoint[], valueOf: (point: api.LoadPoint) => number, most: number,
 *   format: Content["format"], marks: Mark[]) => unknown}
 */
function graph(title, points, valueOf, most, format, marks) {
  /** @type {number[]} */
  const times = [];
  const values = [];
  for (const point of points) {
    const at = Date.parse(point.at) / 1000;
    if (at - times[times.length - 1] > GAP_SECONDS) {
      times.push(at - 1);
      values.push(null);
    }
    times.push(at);
    values.push(valueOf(point));
  }
  const peak = Math.max(...points.map(valueOf));
  return html`
    <div>
      <h3>${title} <small>${format(valueOf(points[points.length - 1]))}, peak ${format(peak)}</small></h3>
      <drover-graph role="img" aria-label="${title} over the last 24 hours" .content=${{ times, values, most: Math.max(most, peak) || 1, format, marks }}></drover-graph>
    </div>`;
}

/** @param {number} share */
const percent = (share) => `${Math.round(share * 100)} %`;

/**
 * Draws both graphs of a {node} or a {vm} that has so many processors and bytes.
 * @type {(subject: {node: string} | {vm: string}, cpus: number, memory: number, events?: api.Event[]) => unknown}
 */
export const graphs = (subject, cpus, memory, events = []) =>
  section(
    "load",
    "Last 24 hours",
    html`<span class="key good">migration</span> <span class="key bad">failure</span>`,
    whenLoaded(load("GetLoad", subject, { reloadMillis: RELOAD_MILLIS }), ({ points, silentNodes }) => [
      points.length
        ? html`<link rel="stylesheet" href="uplot.css">
          <div class="graphs">
            ${graph("Processors", points, (point) => Math.min(1, point.processors / Math.max(1, cpus)), 1, percent, marksOf(events))}
            ${graph("Memory", points, (point) => point.memory, memory, size, marksOf(events))}
          </div>`
        : nothing,
      points.length || silentNodes.length ? nothing : html`<p class="muted">No measurements yet.</p>`,
      silentNodes.length
        ? html`<p class="muted">No response from ${silentNodes.join(", ")}. The measurements stored there are unavailable.</p>`
        : nothing,
    ]),
  );
