"use strict";
// Copies a text to the clipboard. Falls back to a selected text area where the Clipboard API is not allowed, as on pages from a file.
async function copyText(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch (refused) {
    const area = document.createElement("textarea");
    area.value = text;
    document.body.append(area);
    area.select();
    const done = document.execCommand("copy");
    area.remove();
    return done;
  }
}

// Buttons that copy the text beside them; they are hidden on a page without scripts.
for (const button of /** @type {NodeListOf<HTMLButtonElement>} */ (document.querySelectorAll("button.copy"))) {
  const source = button.previousElementSibling;
  const label = button.textContent;
  button.hidden = false;
  button.addEventListener("click", async () => {
    button.textContent = await copyText(source.textContent) ? "Copied" : "Could not copy";
    setTimeout(() => { button.textContent = label; }, 1500);
  });
}

// A sweep links to a failed run of one scenario, but a later command may have written another run to the same directory.
const linkedFailure = new URLSearchParams(location.hash.slice(1)).get("failed"), replaced = document.getElementById("replaced");
if (linkedFailure && replaced) replaced.hidden = replaced.dataset.failed === linkedFailure;

// Returns the ends of the axis of a picture over time: in its coordinates, and in nanoseconds.
function axisOf(svg) {
  return ["left", "right", "start", "end"].map(name => Number(svg.dataset[name]));
}

// Returns the virtual time, in nanoseconds, at a horizontal position in a picture over time; NaN outside its axis.
function momentIn(svg, clientX) {
  const [left, right, start, end] = axisOf(svg);
  const box = svg.getBoundingClientRect();
  const x = (clientX - box.left) / box.width * svg.viewBox.baseVal.width;
  const part = (x - left) / (right - left);
  return Math.abs(part - 0.5) > 0.5 ? NaN : start + part * (end - start);
}

// Pointer lines: all pictures over time show the moment under the pointer.
const pictures = Array.from(/** @type {NodeListOf<SVGSVGElement>} */ (document.querySelectorAll("svg.overtime"))).map(svg => {
  const make = (name, style) => {
    const element = document.createElementNS("http://www.w3.org/2000/svg", name);
    element.setAttribute("class", style);
    element.setAttribute("visibility", "hidden");
    svg.append(element);
    return element;
  };
  const line = make("line", "pointer");
  const text = make("text", "pointer-name");
  line.setAttribute("y1", 0);
  line.setAttribute("y2", Number(svg.dataset.height) - 28);
  text.setAttribute("y", Number(svg.dataset.height) - 2);
  return { svg, line, text };
});
const show = at => {
  for (const { svg, line, text } of pictures) {
    const [left, right, start, end] = axisOf(svg);
    const part = (at - start) / (end - start);
    const isVisible = part >= 0 && part <= 1;
    const x = left + part * (right - left);
    for (const element of [line, text]) {
      element.setAttribute("visibility", isVisible ? "visible" : "hidden");
    }
    if (isVisible) {
      line.setAttribute("x1", x);
      line.setAttribute("x2", x);
      text.setAttribute("x", x);
      text.textContent = (at / 1e9).toFixed(3) + "s";
    }
  }
};
for (const { svg } of pictures) {
  svg.addEventListener("pointermove", event => show(momentIn(svg, event.clientX)));
  svg.addEventListener("pointerleave", () => show(NaN));
}
