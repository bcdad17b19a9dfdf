// The words of the page's language, and templates with places such as ${pause}.
const WORDS = JSON.parse(byId("words").textContent);

/** @param {string} template @param {Facts} values */
function fill(template, values) {
  return template.replace(/\$\{(\w+)}/g, (_, name) => String(lookUp(values, name)));
}

/** Returns a value, and throws an error for a misspelt name. @param {Facts} values @param {string} name */
function lookUp(values, name) {
  if (values[name] === undefined) throw new Error(`'${name}' is not one of ${Object.keys(values).join(", ")}`);
  return values[name];
}

/** @param {string} key @param {Facts} values */
function say(key, values = {}) {
  return fill(String(lookUp(WORDS, key)), values);
}

/** @param {number} value */
function round(value, digits = 0) {
  return Number(value.toFixed(digits));
}
