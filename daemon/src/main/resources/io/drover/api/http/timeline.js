// The events of the last day: how many there were each half hour, and the newest of them.
import { html, nothing, svg } from "./lit-html.js";
import { address, badge, counted, mood, table, time, vmLink, whenLoaded } from "./format.js";
import { load } from "./live.js";

const DAY_MILLIS = 24 * 60 * 60 * 1000;
const BARS = 48;
const LOADED_MAX = 2000;
const LISTED_MAX = 200;
const SEVERITIES = ["Info", "Warning", "Error"];

/** Lists events, newest first. */
export const eventTable = (events) =>
  events.length === 0
    ? html`<p class="muted">No events.</p>`
    : table(
        "Events",
        ["Time", "Level", "Subject", "Event"],
        events
          .toReversed()
          .map((event) => [
            time(event.at),
            badge(event.severity),
            ["vm", "migration"].includes(event.topic) ? vmLink(event.subject) : event.subject,
            event.text + (event.actor && ` (by ${event.actor})`),
          ]),
      );

/** A bar has the colour of its worst event. */
function chart(events, from) {
  const bars = Array.from({ length: BARS }, () => ({ count: 0, worst: 0 }));
  for (const event of events) {
    const bar = bars[Math.min(BARS - 1, Math.max(0, Math.floor(((Date.parse(event.at) - from) / DAY_MILLIS) * BARS)))];
    bar.count++;
    bar.worst = Math.max(bar.worst, SEVERITIES.indexOf(event.severity));
  }
  const most = Math.max(1, ...bars.map((bar) => bar.count));
  return html`
    <svg class="chart" viewBox="0 0 ${BARS} 10" preserveAspectRatio="none" role="img" aria-label="Events in each half hour">
      ${bars.map(({ count, worst }, index) => {
        const height = count ? 1 + (9 * count) / most : 0.2;
        return svg`<rect class=${mood(SEVERITIES[worst])} x=${index + 0.1} y=${10 - height} width="0.8" height=${height}>
          <title>${counted(count, "event")}</title></rect>`;
      })}
    </svg>
    <p class="axis muted"><span>24 hours ago</span><span>12 hours ago</span><span>now</span></p>`;
}

export function timeline(snapshot, place) {
  const from = Date.parse(snapshot.status.at ?? new Date().toISOString()) - DAY_MILLIS;
  const least = place.severity ?? "Info";
  const query = { node: place.node ?? "", leastSeverity: least, limit: LOADED_MAX };
  return html`
    <div class="title">
      <h2>The last day${place.node ? " on " + place.node : ""}</h2>
      <select aria-label="Least level" @change=${(event) => location.replace(address({ ...place, severity: event.target.value }))}>
        ${["All events", "Warnings and errors", "Errors"].map(
          (text, index) => html`<option value=${SEVERITIES[index]} ?selected=${SEVERITIES[index] === least}>${text}</option>`,
        )}
      </select>
    </div>
    ${whenLoaded(
      load("ListEvents", { ...query, since: new Date(from) }, JSON.stringify(query)),
      ({ events, silentNodes }) => html`
      <div class="card">
        ${chart(events, from)}
        ${events.length === LOADED_MAX ? html`<p>Only the newest ${counted(LOADED_MAX, "event")} are counted.</p>` : nothing}
        ${silentNodes.length ? html`<p>The events of ${silentNodes.join(", ")} are missing: no answer.</p>` : nothing}
      </div>
      <div class="card">${eventTable(events.slice(-LISTED_MAX))}</div>`,
    )}`;
}
