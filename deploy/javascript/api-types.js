// Derives the types of the API's JSON from the proto files, by the rules of docs/reference/json.md.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import protobuf from "protobufjs";

/** @type {Record<string, string>} Any other scalar is a number. */
const SCALARS = { string: "string", bytes: "string", bool: "boolean" };

/** @type {Record<string, string>} */
const WELL_KNOWN = { ".google.protobuf.Timestamp": "string", ".google.protobuf.Duration": "number" };

/** Proto3 cannot say that a message is never absent. These are the ones that the page relies on. */
const ALWAYS_SET = new Set([
  "Event.at",
  "ExplainVmResponse.vm",
  "FailoverEstimate.known",
  "FailoverSummary.at",
  "GetStatusResponse.at",
  "GetStatusResponse.settings",
  "LoadPoint.at",
  "MaintenanceRecord.changedAt",
  "OperationRecord.createdAt",
  "PastIncident.at",
  "PlaceLoss.loss",
  "ReplicaTest.at",
  "RuleStatus.rule",
  "TurnReportRecord.begunAt",
  "Uptime.planned",
  "Uptime.unknown",
  "Uptime.unplanned",
  "Uptime.up",
  "VmAvailability.all",
  "VmOutage.length",
  "VmOutage.since",
  "VmStatus.spec",
  "WindowsNodeLoss.failOver",
]);

/** @param {string} snake */
const upperCamel = (snake) => snake.toLowerCase().replace(/(?:^|_)(.)/g, (_, letter) => letter.toUpperCase());

/** @param {protobuf.ReflectionObject} type */
const nameOf = (type) => type.fullName.replace(".drover.v1.", "").replaceAll(".", "");

/** @param {protobuf.Field} field */
const valueType = ({ type, resolvedType }) =>
  resolvedType ? (WELL_KNOWN[resolvedType.fullName] ?? nameOf(resolvedType)) : (SCALARS[type] ?? "number");

/** @param {protobuf.Field} field */
function property(field) {
  if (field.map) return `${field.name}: { key: string; value: ${valueType(field)} }[];`;
  if (field.repeated) return `${field.name}: ${valueType(field)}[];`;
  const mayBeAbsent = field.partOf || field.resolvedType instanceof protobuf.Type;
  return `${field.name}${mayBeAbsent && !ALWAYS_SET.has(nameOf(field.message ?? field) + "." + field.name) ? "?" : ""}: ${valueType(field)};`;
}

/** @param {protobuf.Enum} type */
function wordsOf(type) {
  const [unspecified, ...values] = Object.keys(type.values);
  const prefix = unspecified.replace("UNSPECIFIED", "");
  return [...values.map((value) => upperCamel(value.slice(prefix.length))), "Unrecognized"];
}

/** @type {(type: protobuf.ReflectionObject) => string[]} */
function declarations(type) {
  if (type instanceof protobuf.Enum) return [`export type ${nameOf(type)} = "${wordsOf(type).join('" | "')}";`];
  if (type instanceof protobuf.Service) {
    const answers = type.methodsArray.map(({ name, responseType }) => `${name}: ${responseType};`);
    return [`export interface ${type.name} {`, ...answers, "}"];
  }
  if (!(type instanceof protobuf.Type)) return [];
  return [`export interface ${nameOf(type)} {`, ...type.fieldsArray.map(property), "}", ...type.nestedArray.flatMap(declarations)];
}

/**
 * Returns a declaration file with a type for each message and enum, and one for each service that maps its methods to
 * their answers.
 * @param {string} folder the root of the proto files' imports
 */
export function apiTypes(folder) {
  const root = new protobuf.Root();
  root.resolvePath = (_, file) => join(folder, file);
  root.loadSync(readdirSync(join(folder, "drover/v1")).map((file) => "drover/v1/" + file)).resolveAll();
  return root.define("drover.v1").nestedArray.flatMap(declarations).join("\n");
}
