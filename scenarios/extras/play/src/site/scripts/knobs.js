// The knobs of a figure: a slider for numbers or for a row of choices, and buttons for a few choices.

/** @param {KnobSpec} knob @returns {(string | number)[]} */
function positionsOf({ choices, min, max, step = 1 }) {
  return choices?.map(choice => choice.value) ?? Array.from({ length: round((max - min) / step) + 1 }, (_, index) => round(min + index * step, 3));
}

/** @param {KnobSpec[]} knobs @returns {Facts} */
function startOf(knobs) {
  return Object.fromEntries(knobs.map(knob => [knob.name, knob.value ?? positionsOf(knob)[0]]));
}

/** Returns the positions, and the texts that the chosen choices bring with them. @param {KnobSpec[]} knobs @param {Facts} values @returns {Facts} */
function variablesOf(knobs, values) {
  return Object.assign({ ...values }, ...knobs.map(knob => knob.choices?.find(choice => choice.value === values[knob.name]).with));
}

class Knob {
  /** @param {KnobSpec} spec @param {string} group a name that is unique in the page @param {(position: string | number) => void} moved */
  constructor(spec, group, moved) {
    this.spec = spec;
    this.positions = positionsOf(spec);
    this.isSlider = !spec.choices || spec.slider === true;
    this.shown = make("b", "", { "aria-hidden": "true" });
    if (this.isSlider) {
      this.inputs = [make("input", "", { type: "range", min: 0, max: this.positions.length - 1, "aria-label": spec.label })];
      this.element = wrap("label", "knob", make("span", spec.label), this.shown, this.inputs[0]);
    } else {
      this.inputs = this.positions.map((_, index) => make("input", "", { type: "radio", name: group, value: index }));
      this.element = wrap("fieldset", "knob", make("legend", spec.label),
        ...this.inputs.map((input, index) => wrap("label", "choice", input, spec.choices[index].label)));
    }
    for (const input of this.inputs) input.addEventListener("input", () => moved(this.positions[Number(input.value)]));
  }

  /** @param {string | number} position */
  show(position) {
    const index = this.positions.indexOf(position);
    if (!this.isSlider) {
      this.inputs[index].checked = true;
      return;
    }
    this.inputs[0].value = String(index);
    this.shown.textContent = this.spec.choices?.[index].label ?? `${position} ${this.spec.unit ?? ""}`.trim();
    this.inputs[0].setAttribute("aria-valuetext", this.shown.textContent);
  }
}
