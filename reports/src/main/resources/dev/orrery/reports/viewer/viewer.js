// The viewer's state, and the actions that change it.
class Viewer {
  constructor(run) {
    this.canvas = byId("diagram");
    this.load(run);
  }

  // Returns the texts that a step shows, as a reader would type them: after its node, and with its labels in one row.
  textsOf(step) {
    const labels = this.diagram.labels(step);
    const texts = [...step.events.map(event => this.words.of(event)), ...labels, labels.join(" ")];
    return [...texts, ...texts.map(text => `${step.node ?? ""} ${text}`)];
  }

  // Shows a run, replacing the one shown before.
  load(run) {
    const { index, texts } = run;
    this.run = run;
    this.index = index;
    this.trace = new Trace(index, texts);
    this.filter = new Filter(index, step => this.textsOf(step));
    byId("routine").checked = this.filter.isSmall;
    this.view = new Viewport(this.trace, this.filter);
    this.states = new States(this.trace);
    this.words = new Words(this.trace, index.faults);
    this.diagram = new StepDiagram(this.canvas, index, this.view, this.states, this.words);
    this.diagram.suspects = run.isOfThisPage ? suspectSteps() : [];
    this.details = new Details(index, this.trace, this.states, this.words, id => this.go(id));
    this.ring = new Ring(index, this.trace, this.states, this.diagram, node => this.lastOf([node]));
    this.strip = new Strip(byId("strip"), index, this.diagram);
    this.selected = null;
    this.causes = [];
    this.trace.onload = () => this.refresh();
    byId("node").replaceChildren(make("option", { value: "" }, "all nodes"),
      ...index.nodes.concat(index.clients).map(name => make("option", {}, name)));
    this.diagram.arrange();
    this.resize();
    this.showFirstViolation();
  }

  resize() {
    this.diagram.resize();
    if (this.selected) this.view.reveal(this.selected.step, this.height, false);
    // A canvas becomes blank when its size changes, so draw in the same frame.
    if (this.selected) this.diagram.draw();
    this.strip.draw();
    this.refresh();
  }

  showFirstViolation() {
    const [first] = this.index.violations;
    byId("broken").hidden = !first;
    if (!first) return;
    const button = make("button", { type: "button" }, "Show it");
    button.addEventListener("click", () => this.showViolation(first));
    const more = this.index.violations.length - 1;
    byId("broken").replaceChildren(make("span", {}, make("b", {}, `✗ ${first.property}`), ` ${first.message.split("\n")[0]}`,
      more > 0 ? `; ${more} more (press V)` : ""), button);
  }

  get height() {
    return this.canvas.clientHeight;
  }

  // Shows an event. Clears the filters if they hide it.
  async go(id, { centered = false } = {}) {
    const { trace } = this, wanted = Math.min(Math.max(id, trace.first), trace.last);
    await trace.load(trace.place(wanted));
    if (trace !== this.trace) return; // Another run is shown by now.
    const event = trace.event(wanted) ?? trace.blocks[trace.place(wanted)].events.at(-1); // It may have been left out.
    if (!this.filter.shows(event.step, this.trace)) {
      this.choose({ routine: true, clients: true, text: "", node: "", past: null });
    }
    this.select(event, centered);
  }

  select(event, centered) {
    this.selected = event;
    this.diagram.selected = event;
    this.causes = [];
    this.view.reveal(event.step, this.height, centered);
    this.revealColumn(event.step.node);
    this.refresh();
    chain(this.trace, event.step, 60).then(causes => {
      if (this.selected !== event) return;
      this.causes = causes;
      this.diagram.path = new Set(causes.slice(0, 12).flatMap(step => [step.i]));
      this.refresh();
    });
  }

  // Scrolls sideways to a node's column if it is out of sight.
  revealColumn(node) {
    const frame = this.canvas.parentElement;
    const x = this.diagram.columnOf.get(node)?.x ?? frame.scrollLeft + Diagram.GUTTER;
    if (frame.scrollLeft > x - 40 || x > frame.scrollLeft + frame.clientWidth - 120) {
      frame.scrollLeft = x - frame.clientWidth / 2;
    }
  }

  // Draws before the next frame, once for any number of calls. Updates the panel beside the diagram only if asked to.
  refresh(panel = true) {
    this.panelToo ||= panel;
    this.waiting ??= requestAnimationFrame(() => {
      this.waiting = undefined;
      if (!this.selected) return;
      const whole = this.view.fill(this.height);
      if (whole) this.view.settle(this.height);
      this.diagram.draw();
      if (this.panelToo) {
        this.panelToo = false;
        this.details.show(this.selected, this.causes);
        this.ring.show(this.selected, this.details.outcomeStep(this.selected.step), this.causes);
        this.showHeads();
      }
      this.showPlace(whole);
    });
  }

  showPlace(whole) {
    const { t, k, step } = this.selected;
    const total = step.number ? Math.max(step.number, this.index.steps) : this.trace.last;
    byId("place").textContent = `${moment(t)}s · ${positionText(this.selected)}${k === "end" ? "" : " of " + count(total)}`;
    byId("spoken").textContent = this.words.of(this.selected);
    byId("scrub").valueAsNumber = Math.round(10000 * t / Math.max(1, this.trace.end));
    const { view, filter } = this;
    // The selected step is drawn even if it does not match.
    const isEmpty = view.isBeginning && view.isEnd && !view.rows.some(row => filter.shows(row.step, this.trace));
    byId("finding").textContent = view.isCut ? "too many steps to draw: zoom in with +" : !whole ? "searching …" : isEmpty ? "No step matches." : "";
  }

  // Shows the node names above the columns, each with its role and term at the selected event.
  showHeads() {
    const states = this.states.after(this.selected.i);
    byId("heads").replaceChildren(...this.diagram.columns.map(column => {
      const { role, term } = states?.get(column.name) ?? {};
      const state = [role?.[0], term && (column.width > 134 ? "term " : "") + term[0]].filter(Boolean).join(" · ");
      const head = make("button", { type: "button", class: "head " + (this.index.ranks[role?.[0]] ?? "unknown"), title: `Last step of ${column.name}` },
        make("b", {}, column.name), make("small", {}, state || " "));
      head.classList.toggle("narrow", column.width < 64);
      head.style.left = column.x + "px";
      head.style.width = column.width - 2 + "px";
      head.addEventListener("click", () => this.lastOf(column.nodes));
      return head;
    }));
  }

  // Selects the latest step of one of these nodes, up to the selected one.
  async lastOf(nodes) {
    for (const step of this.view.from(this.selected.step, -1)) {
      if (!step) break;
      if (nodes.includes(step.node)) return this.select(step.events[0], false);
    }
    return null;
  }

  // Changes filters.
  choose(change) {
    this.filter.set({ ...this.filter.chosen, ...change });
    const { routine, clients, text, node, past } = this.filter.chosen;
    byId("routine").checked = routine;
    byId("clients").checked = clients;
    byId("node").value = node;
    byId("past").value = past?.kind ?? "";
    if (document.activeElement !== byId("search")) byId("search").value = text;
    if (this.selected) this.view.reveal(this.selected.step, this.height, false);
    this.refresh();
  }

  async choosePast(kind) {
    const { step } = this.selected;
    if (kind === "chain") {
      const steps = new Set((await chain(this.trace, step)).map(one => one.i));
      this.choose({ past: { kind, of: this.selected.i, has: one => steps.has(one.i) || (!one.node && step.i >= one.i) } });
    } else if (kind === "past") {
      const latest = await past(this.trace, step, this.index.nodes);
      this.choose({ past: { kind, of: this.selected.i, has: one => step.i >= one.i && (!one.node || (latest.get(one.node) ?? -1) >= one.i) } });
    } else {
      this.choose({ past: null });
    }
  }

  // Switches between height to scale of virtual time and one row for each step.
  toScale(byTime) {
    if (byTime) this.view.scale = this.usualScale();
    this.view.byTime = byTime;
    byId("bytime").checked = byTime;
    this.view.reveal(this.selected.step, this.height, true);
    this.refresh();
  }

  // Returns a scale at which the last few steps fill about half the height.
  usualScale() {
    const before = this.view.next(this.selected.step, -14) ?? this.selected.step;
    return Math.max(200, (this.selected.t - before.t) / (this.height * 0.55));
  }

  zoom(factor) {
    if (!this.view.byTime) this.toScale(true);
    this.view.scale = Math.min(Math.max(this.view.scale * factor, 50), 1e9);
    this.view.reveal(this.selected.step, this.height, true);
    this.refresh();
  }

  step(steps) {
    const next = this.view.next(this.selected.step, steps);
    if (next) this.select(next.events[0], false);
  }

  // Returns false if the run does not continue in that direction.
  scroll(pixels) {
    const before = this.view.heights.get(this.view.anchor.step.i);
    const { step } = this.view.anchor;
    this.view.scroll(pixels, this.height);
    this.refresh(false);
    return Math.abs(this.view.heights.get(step.i) - before) > 0.5;
  }

  // Shows the next violation (direction 1) or the previous one (-1), starting over at the end.
  violation(direction) {
    const { violations } = this.index;
    if (violations.length === 0) return;
    const offset = one => (one.at - this.selected.t || (one.event ?? this.selected.i) - this.selected.i) * direction;
    const ahead = violations.filter(one => offset(one) > 0).sort((one, other) => offset(one) - offset(other));
    const around = violations.slice().sort((one, other) => offset(one) - offset(other));
    this.showViolation(ahead[0] ?? around[0]);
  }

  showViolation(violation) {
    if (violation.event) return this.go(violation.event, { centered: true });
    return violation.step ? this.goToStep(violation.step) : this.goTo(violation.at);
  }

  /**
   * Shows the next likeliest suspect step (direction 1) or the previous one (-1), starting over at the end.
   * @param {1 | -1} direction
   */
  suspect(direction) {
    const { suspects } = this.diagram;
    if (suspects.length === 0) return;
    const shown = suspects.indexOf(this.selected.step.number);
    this.goToStep(suspects[shown < 0 ? 0 : (shown + direction + suspects.length) % suspects.length]);
  }

  async goToStep(number) {
    await this.go((await this.trace.stepNumbered(number)).i, { centered: true });
  }

  async goTo(time) {
    const step = await this.trace.stepAt(time);
    const shown = this.filter.shows(step, this.trace) ? step : this.view.next(step, -1) ?? step;
    this.select(shown.events[0], false);
  }
}

/** Returns the numbers of the steps that the list of key steps marks as suspects, the likeliest first. */
function suspectSteps() {
  return [...new Set([...document.querySelectorAll(".key-steps a.suspect")].map(link => Number(link.textContent)))];
}

/** @template {string} Id @param {Id} id */
function byId(id) {
  return /** @type {ElementWithId<Id>} */ (document.getElementById(id));
}
