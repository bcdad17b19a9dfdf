// The parts that all views are made of. Pictures are drawn in pixels, so that their text has the same size on every screen.

/** The figure's caption and sentence say in words what a picture shows. @param {number} width @param {number} height @param {any[]} parts */
function picture(width, height, parts) {
  const svg = element("svg", { viewBox: `0 0 ${width} ${height}`, "aria-hidden": "true" });
  svg.append(...parts.flat(Infinity).filter(Boolean));
  return svg;
}

/** Returns a group that has the colour of a thing, and lights up with it. @param {string} name */
function thing(name, ...parts) {
  const group = element("g", { "data-thing": name });
  group.append(...parts.flat(Infinity).filter(Boolean));
  return group;
}

/** @param {number} x @param {number} y the middle of the letters @param {string | number} text */
function label(x, y, text, style = "") {
  return element("text", { x, y: y + 4.5, class: style }, text);
}

/** @param {number} x @param {number} y @param {number} width @param {number} height @param {string} style */
function box(x, y, width, height, style) {
  return element("rect", { x, y, width: Math.max(0, width), height: Math.max(0, height), rx: 3, class: style });
}

/** @param {number} x1 @param {number} y1 @param {number} x2 @param {number} y2 @param {string} style */
function stroke(x1, y1, x2, y2, style) {
  return element("line", { x1, y1, x2, y2, class: style });
}

/** @param {number} cx @param {number} cy @param {number} r @param {string} style */
function disc(cx, cy, r, style) {
  return element("circle", { cx, cy, r, class: style });
}

/** Returns a group whose origin is at a point. @param {{x: number, y: number}} point */
function placed({ x, y }, ...parts) {
  const group = element("g", { transform: `translate(${x} ${y})` });
  group.append(...parts.flat(Infinity).filter(Boolean));
  return group;
}

/** Returns a text in a filled box with round ends, around the origin. @param {string | number} text */
function pill(text) {
  const width = Math.max(22, widthOf(String(text)) + 12);
  return [element("rect", { x: -width / 2, y: -11, width, height: 22, rx: 11, class: "solid edged" }), label(0, 0, text, "inside")];
}

/** Returns a padlock around the origin, about 24 pixels high at scale 1. */
function padlock(scale = 1) {
  const icon = element("g", { transform: `scale(${scale})` });
  icon.append(element("path", { d: "M-6 -2v-4a6 6 0 0 1 12 0v4", class: "arrow" }), box(-10, -3, 20, 15, "solid"), element("path", { d: "M0 2v5", class: "keyhole" }));
  return icon;
}

/** Returns a ring around the origin that shows the remaining fraction of a timer. @param {number} radius @param {number} fraction */
function countdown(radius, fraction) {
  return [disc(0, 0, radius, "track"), fraction > 0 && element("path", { d: arc(radius, 0, Math.min(1, fraction)), class: "countdown" })];
}

/** Returns about the width of a text in pixels. @param {string} text */
function widthOf(text) {
  return [...text].reduce((sum, letter) => sum + (letter > "\u2e7f" ? 13 : 8), 0);
}

/** @param {number[]} numbers */
function sumOf(numbers) {
  return numbers.reduce((sum, number) => sum + number, 0);
}

/** An axis of virtual time. */
class TimeAxis {
  /** @param {number} left the room for names, in pixels @param {{width: number, from: number, until: number}} scene */
  constructor(left, { width, from, until }) {
    this.left = left;
    this.right = width - 6;
    this.from = from;
    this.until = until;
  }

  /** @param {number} time */
  x(time) {
    return this.left + (this.right - this.left) * Math.max(0, Math.min(1, (time - this.from) / (this.until - this.from)));
  }

  /** @param {number} y */
  draw(y) {
    const span = (this.until - this.from) / 1e9, parts = [];
    const step = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 60, 300, 1800].find(one => span / one <= (this.right - this.left) / 52) ?? span;
    for (let tick = Math.ceil(this.from / 1e9 / step); tick * step <= this.until / 1e9 + 1e-9; tick++) {
      const x = this.x(tick * step * 1e9);
      parts.push(stroke(x, 0, x, y, "grid"), label(x, y + 10, say("seconds", { value: round(tick * step, 1) }), x > this.right - 14 ? "muted end" : "muted"));
    }
    return parts;
  }
}
