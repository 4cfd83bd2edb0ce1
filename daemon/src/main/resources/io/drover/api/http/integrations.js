// The BMCs, notification targets and domain that all hosts use.
import { html, nothing } from "./lit-html.js";
import { section, table } from "./format.js";
import { administer } from "./actions.js";

/** @import {IntegrationRecord as Integration} from "./api.js" */
/** @import {Field} from "./fields.js" */

/**
 * @typedef {Record<string, string>} Values
 * @typedef {{ noun: string, nameField: Field, fields: Field[], summary: (values: Values) => string }} Kind
 */

const NAME = { name: "name", label: "Name", placeholder: "ops" };
const USER = { name: "user", label: "User" };
const PASSWORD = { name: "password", label: "Password", type: "password" };
const PROXY = { name: "proxy", label: "HTTP proxy", placeholder: "none" };
const CA = { name: "ca", label: "CA certificate (PEM)", type: "textarea", placeholder: "those that the hosts trust" };
const SEVERITY = { name: "severity", label: "Send", choices: Object.entries({ "": "All problems", critical: "Only critical problems" }) };
const ROLES = { administrators: "Administrator groups", operators: "Operator groups", viewers: "Viewer groups" };

/** @type {Record<string, Kind>} */
const KINDS = {
  bmc: {
    noun: "BMC",
    nameField: { name: "name", label: "Host", oneOf: "nodes" },
    fields: [
      { name: "url", label: "Address", placeholder: "hv1-bmc.corp.example" },
      USER,
      PASSWORD,
      { name: "fingerprint", label: "Certificate fingerprint", placeholder: "read from the BMC" },
      { name: "serial", label: "Serial number", placeholder: "read from the host" },
    ],
    summary: ({ url, serial }) => url + (serial ? `, serial number ${serial}` : ""),
  },
  email: {
    noun: "Email",
    nameField: NAME,
    fields: [
      { name: "server", label: "Mail server", placeholder: "mail.corp.example" },
      { name: "from", label: "From" },
      { name: "fromName", label: "Name of the sender", placeholder: "none" },
      { name: "to", label: "To", placeholder: "separated by commas" },
      { name: "encryption", label: "Encryption", choices: Object.entries({ "": "STARTTLS", tls: "TLS", none: "None" }) },
      SEVERITY,
      { ...USER, placeholder: "no login" },
      PASSWORD,
      { name: "oauth.tokenUrl", label: "OAuth token URL", placeholder: "only for Microsoft 365" },
      { name: "oauth.clientId", label: "OAuth client ID", placeholder: "only for Microsoft 365" },
      CA,
    ],
    summary: ({ to, server }) => `to ${to}, through ${server}`,
  },
  webhook: {
    noun: "Webhook",
    nameField: NAME,
    fields: [
      { name: "url", label: "URL", type: "password" },
      { name: "token", label: "Bearer token", type: "password", hint: "optional; a new URL discards the stored token" },
      SEVERITY,
      PROXY,
      CA,
    ],
    summary: () => "its URL is secret",
  },
  domain: {
    noun: "Domain",
    nameField: { name: "name", label: "Domain", placeholder: "corp.example" },
    fields: [
      ...Object.entries(ROLES).map(([name, label]) => ({ name, label, placeholder: "separated by commas" })),
      { name: "servers", label: "Domain controllers", placeholder: "found in DNS" },
      CA,
    ],
    summary: (values) =>
      Object.keys(ROLES)
        .filter((role) => values[role])
        .map((role) => `${role}: ${values[role]}`)
        .join("; "),
  },
};

/** @param {Field} field */
const isSecret = (field) => field.type === "password";

/** @param {Integration} integration */
const valuesOf = ({ values }) => Object.fromEntries(values.map(({ key, value }) => [key, value]));

/**
 * A secret that is left empty stays as it is, unless what it belongs to is gone.
 * @param {Field[]} fields
 * @param {Values} form
 */
function changesIn(fields, form) {
  /** @param {Field[]} some */
  const entered = (some) => Object.fromEntries(some.map(({ name }) => [name, form[name]]));
  const secrets = fields.filter(isSecret).filter(({ name }) => form[name] || (name === "password" ? !form.user : form.url));
  return { values: entered(fields.filter((field) => !isSecret(field))), secrets: entered(secrets) };
}

/**
 * Writes a fingerprint as BMCs and browsers show it.
 * @param {string} digits
 */
const inPairs = (digits) => digits.toUpperCase().replace(/[0-9A-F]{2}(?=[0-9A-F])/g, "$&:");

/**
 * Each check logs in, so checking while somebody types would lock the account.
 * @param {string} text
 * @param {string} name
 */
const checkedOnRequest = (text, name) => ({
  text,
  name,
  isManual: true,
  hint: "Fill in the form, and click Check.",
  /** @param {{ fingerprint: string }} answer */
  proposal: ({ fingerprint }) =>
    fingerprint && {
      values: { fingerprint },
      note: `No password was sent. If the BMC's own console shows ${inPairs(fingerprint)}, click Check again to trust it.`,
    },
});

/**
 * @param {string} type
 * @param {boolean} isSecured
 */
function add(type, isSecured) {
  const { noun, nameField, fields } = KINDS[type];
  const offered = fields.filter((field) => isSecured || !isSecret(field));
  const object = type === "bmc" ? noun : type;
  /** @param {Values} form */
  const request = (form) => form.name && { type, name: form.name, ...changesIn(offered, form) };
  return administer("Add", object, "SetIntegration", request, [nameField, ...offered], checkedOnRequest(`Add ${object}`, `Add ${object}`));
}

/**
 * @param {Integration} integration
 * @param {boolean} isSecured
 */
function row(integration, isSecured) {
  const { type, name, secretNames } = integration;
  const { noun, fields, summary } = KINDS[type];
  const values = valuesOf(integration);
  const title = `${type === "bmc" ? noun : type} ${name}`;
  const filled = fields
    .filter((field) => isSecured || !isSecret(field))
    .map((field) => ({
      ...field,
      value: field.choices ? values[field.name]?.toLowerCase() : values[field.name],
      placeholder: secretNames.includes(field.name) ? "unchanged" : field.placeholder,
    }));
  /** @param {Values} form */
  const request = (form) => ({ type, name, ...changesIn(filled, form) });
  const buttons = [
    administer("Test", title, "SetIntegration", () => ({ type, name }), [], { done: "The test has passed." }),
    administer("Change", title, "SetIntegration", request, filled, checkedOnRequest("Change", `Change ${title}`)),
    administer("Remove", title, "RemoveIntegration", () => ({ type, name })),
  ];
  return [name, noun, html`<span class="lines">${summary(values)}</span>`, html`<div class="buttons">${buttons}</div>`];
}

/**
 * Draws the list, with its buttons.
 * @param {Integration[]} all
 * @param {boolean} isSecured whether secrets may be entered
 */
export function integrations(all, isSecured) {
  const rows = all.map((each) => row(each, isSecured));
  const buttons = (isSecured ? Object.keys(KINDS) : ["email"]).map((type) => add(type, isSecured));
  return section("integrations", "Integrations", buttons, [
    rows.length ? table("List of integrations", ["Name", "Type", "Settings", "Action"], rows) : nothing,
    html`<p class="muted">All hosts use these to fence a failed host, to send notifications and to check domain logins.
      Entries in an agent's own configuration take precedence, and are not listed.
      ${isSecured ? nothing : "Everything but email without a login needs a secured cluster."}</p>`,
  ]);
}
