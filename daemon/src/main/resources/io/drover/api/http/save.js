// Files that the page hands to the browser.

/** @type {(name: string, type: string, text: string) => void} */
export function save(name, type, text) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

/**
 * A spreadsheet would run a cell that begins like a formula. With another separator than the comma, one may begin mid-text.
 * @param {string} text
 */
const cell = (text) => `"${text.replace(/(^|[;\t\r\n])(?=[\s"]*[=+\-@])/g, "$1'").replaceAll('"', '""')}"`;

/**
 * Returns rows of texts as CSV. Without the mark at its start, Excel would not read it as UTF-8.
 * @param {string[][]} rows
 */
export const csv = (rows) => "\ufeff" + rows.map((row) => row.map(cell).join(",") + "\r\n").join("");

export const today = () => new Date().toISOString().slice(0, 10);
