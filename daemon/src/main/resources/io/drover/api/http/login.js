// The page for somebody without credentials. It loads nothing else, because nothing else is served to them.

/** @import {Problem} from "./live.js" */

const form = /** @type {HTMLFormElement} */ (document.querySelector("form"));
const refusal = /** @type {HTMLElement} */ (document.getElementById("refusal"));

/** @param {object} credentials */
async function logIn(credentials) {
  const request = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(credentials) };
  try {
    const response = await fetch("login", request);
    if (response.ok) return location.pathname === "/" ? location.reload() : location.replace("/");
    /** @type {Problem} */
    const { why, remedies } = await response.json();
    refusal.textContent = ["Login failed: " + why, ...remedies.map((remedy) => "To do: " + remedy)].join(". ") + ".";
  } catch {
    refusal.textContent = "The agent is not responding. Try again, or open the web UI on another host.";
  }
  refusal.hidden = false;
}

form.addEventListener("submit", async (event) => {
  event.preventDefault();
  const button = /** @type {HTMLButtonElement} */ (form.querySelector("button"));
  button.disabled = refusal.hidden = true;
  await logIn(Object.fromEntries(new FormData(form)));
  button.disabled = false;
  form.password.value = "";
});

/** The secret of a link follows the #, so that no proxy or log sees it. */
function followLink() {
  if (location.pathname !== "/login" || !location.hash) return;
  const link = location.hash.slice(1);
  history.replaceState(null, "", "/login");
  logIn({ link });
}

addEventListener("hashchange", followLink);
followLink();
