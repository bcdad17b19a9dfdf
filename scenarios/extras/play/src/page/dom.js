// Creates and finds elements of HTML and SVG.
/** @template {string} Id @param {Id} id */
function byId(id) {
  return /** @type {ElementWithId<Id>} */ (document.getElementById(id));
}

/** @template {keyof HTMLElementTagNameMap} Name @param {Name} name */
function make(name, text, attributes = {}) {
  const made = document.createElement(name);
  made.textContent = text;
  for (const [attribute, value] of Object.entries(attributes)) made.setAttribute(attribute, value);
  return made;
}

function element(name, attributes = {}, text) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [attribute, value] of Object.entries(attributes)) made.setAttribute(attribute, value);
  if (text !== undefined) made.textContent = text;
  return made;
}

function setText(node, text) {
  if (node.textContent !== text) node.textContent = text;
}

// Returns whether the reader has asked for less motion.
function isCalm() {
  return matchMedia("(prefers-reduced-motion: reduce)").matches;
}

/** Returns an element with a class and children. @param {keyof HTMLElementTagNameMap} name @param {string} style @param {...(Node | string)} children */
function wrap(name, style, ...children) {
  const made = make(name, "", style ? { class: style } : {});
  made.append(...children);
  return made;
}

function button(label, action, style = "") {
  const made = make("button", label, { type: "button", class: style });
  made.addEventListener("click", action);
  return made;
}
