// Converts between the setting maintenance.window and the fields of its dialog.

/** @import {Form} from "./dialog.js" */

const WEEKS = ["1st", "2nd", "3rd", "4th", "last"];
const DAYS = ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];

/** Matches whatever the cluster's MaintenanceWindow stores. */
const FORMAT = /^(?:(last|\d\w\w) +)?(daily|[a-z]{3}(?:,[a-z]{3})*)[a-z]*(?:\+(\d+))? +([\d:]+) *- *([\d:]+) +(\S+)$/i;

/** The most that the cluster accepts. */
const DAYS_LATER_MAX = 19;

/**
 * Returns the dialog's fields, filled in with the stored window, or with a suggestion if there is none.
 * @param {string} stored
 */
export function windowFields(stored) {
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const [, week = "", day = "sat", daysLater = "0", from = "02:00", until = "06:00", zone = timeZone] = FORMAT.exec(stored) ?? [];
  const days = new Map(DAYS.map((each) => [each.slice(0, 3).toLowerCase(), each]));
  days.set("sat,sun", "Weekends").set("mon,tue,wed,thu,fri", "Weekdays").set("daily", "Every day");
  if (!days.has(day.toLowerCase())) days.set(day, day);
  const weeks = [["", "Every week"], ...WEEKS.map((each) => [each, `Monthly, on the ${each} occurrence`]), ["never", "Never"]];
  const offsets = Array.from({ length: DAYS_LATER_MAX + 1 }, (_, count) => [String(count), String(count)]);
  const zones = [...new Set([zone, timeZone, "UTC", ...Intl.supportedValuesOf("timeZone")])];
  return [
    { name: "day", label: "Day", choices: [...days], value: day.toLowerCase() },
    { name: "week", label: "Repeat", choices: weeks, value: week.toLowerCase() },
    {
      name: "daysLater",
      label: "Offset in days",
      choices: offsets,
      value: daysLater,
      hint: "Patch Tuesday is the 2nd Tuesday; an offset of 4 gives the following Saturday",
    },
    { name: "zone", label: "Time zone", choices: zones.map((each) => [each, each]), value: zone },
    { name: "from", label: "Start time", type: "time", value: from.padStart(5, "0") },
    { name: "until", label: "End time", type: "time", hint: "a host update in progress still finishes", value: until.padStart(5, "0") },
  ];
}

/**
 * Returns the setting's value for a form.
 * @param {Form} form
 */
export function windowText({ week, day, daysLater, from, until, zone }) {
  return week === "never" ? "" : `${week} ${day}${daysLater === "0" ? "" : "+" + daysLater} ${from}-${until} ${zone}`.trim();
}
