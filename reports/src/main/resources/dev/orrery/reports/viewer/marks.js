// The diagram with its steps and their messages.
class StepDiagram extends Diagram {
  /** @type {number[]} The numbers of the suspect steps, the likeliest first. */
  suspects = [];

  drawRows() {
    this.labelWidths = new Map(); // By step, of the label to the right of its dot.
    for (const row of this.view.rows) this.drawMessages(row);
    for (const row of this.view.rows) this.drawStep(row);
  }

  drawMessages({ step, y }) {
    const lost = [];
    for (const event of step.events) {
      if (event.k === "recv") this.drawArrival(event, y);
      if (event.k === "drop" && step.i === event.i) lost.push(this.drawLoss(event, y));
      if (event.k === "send") lost.push(...this.drawSending(event, y));
    }
    this.nameLost(lost.filter(Boolean));
  }

  // Writes one label for all messages that a step lost, beside the farthest of them.
  nameLost(lost) {
    if (lost.length === 0) return;
    const { x, y, left } = lost.reduce((far, one) => Math.abs(one.x - one.from) > Math.abs(far.x - far.from) ? one : far);
    const types = [...new Set(lost.map(one => one.type))].join(", ");
    this.text(`${types} lost`, x + (left ? -9 : 9), y + 1, { align: left ? "right" : "left", size: 11, colour: this.colours.vermilion });
  }

  drawArrival(event, y) {
    const send = this.view.trace.event(event.m);
    const from = this.column(event.from), to = this.column(event.n);
    if (from === to) return;
    const start = send ? Math.min(this.view.yOf(send), y - 2) : y - Viewport.ROW;
    const late = send && event.t - send.t > 10 * this.view.trace.blocks[this.view.trace.place(event.i)].medianLatency;
    const copy = send && this.view.trace.fates(send).some(fate => fate.k === "recv" && event.i > fate.i);
    this.drawArrow(event, from.x, start, to.x, y, { late, dash: copy ? [6, 4] : [] });
    const left = from.x > to.x;
    const label = (send ? caption(send) : "…") + (late ? `, took ${durationText(event.t - send.t)}` : "") + (copy ? ", duplicate" : "");
    if (!this.dense(event.step, y)) {
      const width = this.text(label, to.x + (left ? 13 : -13), y - 6.5, {
        align: left ? "left" : "right", size: 11, colour: late ? this.colours.orange : this.colours.muted,
        // Between neighbours, a label may reach past the sender, or common names would be shortened.
        room: Math.min(Math.max(Math.abs(from.x - to.x), 160), left ? this.width - to.x : to.x - Diagram.GUTTER + 20) - 16,
      });
      if (left) this.labelWidths.set(event.step, width + 8);
    }
  }

  // Draws the messages of a step that are lost, still on their way, or received in a step that is hidden.
  drawSending(event, y) {
    const { view } = this;
    const fates = view.trace.fates(event);
    const from = this.column(event.n), to = this.column(event.to);
    const lost = [];
    if (from === to) return lost;
    if (fates.length === 0 && event.t > view.trace.end - 1e9 && view.trace.last - event.i < 20000) {
      this.drawArrow(event, from.x, y, from.x + (to.x - from.x) * 0.45, y + Viewport.ROW * 0.8, { dash: [2, 4], headless: true });
    }
    for (const fate of fates) {
      if (fate.k === "recv" && !view.heights.has(fate.step.i) && fate.t <= view.rows.at(-1).step.t) {
        this.drawArrow(event, from.x, y, to.x, y + Viewport.ROW * 0.5, { colour: this.colours.rest });
      }
      if (fate.k === "drop" && fate.step === event.step) {
        // End the arrow just before the receiver, and not on the lifeline of a node in between.
        const short = Math.sign(from.x - to.x) * Math.min(Math.abs(from.x - to.x), to.width) / 2;
        lost.push(this.drawLost(fate, from.x, y, to.x + short, y + Viewport.ROW * 0.42, caption(event)));
      }
    }
    return lost;
  }

  // Draws a message that was lost after its step: at its receiver, or on a link that was cut while it was on its way.
  drawLoss(event, y) {
    const send = this.view.trace.event(event.m);
    if (!send) return null;
    const from = this.column(send.n), to = this.column(send.to);
    const start = Math.min(this.view.yOf(send), y - 2);
    return this.drawLost(event, from.x, start, to.x + (from.x > to.x ? 14 : -14), y, caption(send));
  }

  drawLost(event, x1, y1, x2, y2, type) {
    const { pen, colours } = this;
    this.drawArrow(event, x1, y1, x2, y2, { colour: colours.vermilion, headless: true });
    pen.strokeStyle = colours.vermilion;
    pen.lineWidth = 2.2;
    pen.beginPath();
    pen.moveTo(x2 - 4, y2 - 4);
    pen.lineTo(x2 + 4, y2 + 4);
    pen.moveTo(x2 + 4, y2 - 4);
    pen.lineTo(x2 - 4, y2 + 4);
    pen.stroke();
    return { from: x1, x: x2, y: y2, left: x1 > x2, type };
  }

  drawArrow(event, x1, y1, x2, y2, { colour = undefined, late = false, dash = [], headless = false }) {
    const { pen, colours } = this;
    const near = this.selected && (this.selected === event || this.selected.step === event.step || this.selected.i === event.m);
    const onPath = this.path.has(event.i);
    const side = x2 > x1 ? -1 : 1;
    const tip = headless ? x2 : x2 + side * 7;
    pen.strokeStyle = pen.fillStyle = colour ?? (onPath ? colours.green : late ? colours.orange : near ? colours.link : colours.gray);
    pen.lineWidth = onPath || near ? 2.2 : 1.2;
    pen.setLineDash(dash);
    pen.beginPath();
    pen.moveTo(x1, y1);
    pen.lineTo(tip + (headless ? 0 : side * 5), y2 - (headless ? 0 : (y2 - y1) * 5 / Math.max(20, Math.abs(x2 - x1))));
    pen.stroke();
    pen.setLineDash([]);
    if (!headless) {
      const angle = Math.atan2(y2 - y1, x2 - x1);
      pen.beginPath();
      pen.moveTo(tip, y2);
      pen.lineTo(tip - 9 * Math.cos(angle - 0.4), y2 - 9 * Math.sin(angle - 0.4));
      pen.lineTo(tip - 9 * Math.cos(angle + 0.4), y2 - 9 * Math.sin(angle + 0.4));
      pen.fill();
    }
    this.targets.push({ x1, y1, x2, y2, event });
  }

  drawStep({ step, y }) {
    const { pen, colours } = this;
    const [first] = step.events;
    if (first.k === "violation") return this.drawViolation(first, y);
    if (first.k === "drop") return;
    if (!step.node || first.k === "fault" || first.k === "heal") return this.drawFault(first, y);
    const column = this.column(step.node);
    const chosen = this.selected?.step?.i === step.i;
    pen.fillStyle = this.path.has(step.i) ? colours.green : chosen ? colours.link : colours.ink;
    pen.strokeStyle = colours.card;
    pen.lineWidth = 2;
    pen.beginPath();
    pen.arc(column.x, y, chosen ? 5.5 : 3.6, 0, 7);
    pen.stroke();
    pen.fill();
    if (this.suspects.includes(step.number)) {
      pen.strokeStyle = colours.vermilion;
      pen.beginPath();
      pen.arc(column.x, y, 8.5, 0, 7);
      pen.stroke();
    }
    if (!this.dense(step, y)) this.drawWords(step, column, y);
  }

  // Writes labels beside the dot, on the side without an arrow.
  drawWords(step, column, y) {
    const [first] = step.events;
    const other = first.k === "recv" ? first.from : step.events.find(event => event.k === "send" && first.k !== "op.invoke")?.to;
    const isTight = column.x < Diagram.GUTTER + 120; // Labels to the left would cover the times.
    const side = other && this.column(other).x > column.x && !isTight ? -1 : 1;
    let x = column.x + side * 12 + (side > 0 ? this.labelWidths.get(step) ?? 0 : 0);
    for (const { text, ...style } of this.outcome(step, column)) {
      const room = side > 0 ? Math.min(230, this.width - x - 10) : x - Diagram.GUTTER;
      if (room < 20) break; // A program may print many lines in one step; the details list them all.
      x += side * (8 + (style.pill ? this.pill(text, x, y, side, style) : this.text(text, x, y, { align: side > 0 ? "left" : "right", room, ...style })));
    }
  }

  // Returns the labels of a step and its messages.
  labels(step) {
    const captions = step.events.flatMap(event => {
      const send = event.m === undefined ? null : this.view.trace.event(event.m);
      return send ? caption(send) + (event.k === "drop" ? " lost" : "") : [];
    });
    return [...captions, ...this.outcome(step, {}).map(({ text }) => text)];
  }

  outcome(step, column) {
    const { colours } = this;
    /** @type {{text: string, colour?: string, weight?: number, pill?: boolean, rank?: string}[]} */
    const found = column.many ? [{ text: step.node, weight: 600 }] : [];
    if (this.index.isMaelstrom && !this.index.clients.includes(step.node)) {
      // The lines themselves would cover the arrows, so only the details show them.
      const lines = step.events.filter(event => event.k === "note").length;
      if (lines > 0) found.push({ text: `≡${lines}`, colour: colours.muted });
    }
    for (const event of step.events) {
      if (this.index.isMaelstrom && (event.k === "note" || event.k === "timer.fire")) continue;
      switch (event.k) {
        case "timer.fire":
          if (!step.events.some(other => other.k.startsWith("op."))) found.push({ text: event.timer + " timer", colour: colours.muted });
          break;
        case "state":
          for (const [name, value] of stateFields(event)) {
            if (name === "role") found.splice(0, found[0]?.pill ? 1 : 0, { text: String(value), pill: true, rank: this.index.ranks[value] ?? "other" });
            else found.push({ text: `${name} ${brief(value, 30)}`, colour: colours.muted });
          }
          break;
        case "shows": if (this.view.filter.showsChanges) found.push({ text: brief(Object.entries(event.d).map(([name, value]) => `${name} = ${value ?? "none"}`).join(", "), 36), colour: colours.muted }); break;
        case "op.invoke": case "op.ok": found.push({ text: operation(event) }); break;
        case "op.fail": case "op.info":
          found.push({ text: `${operation(event)}: ${event.k === "op.fail" ? "failed" : "result unknown"}`, colour: colours.orange });
          break;
        case "crash": found.push({ text: "✕ down: " + event.how, colour: colours.vermilion, weight: 600 }); break;
        case "restart": found.push({ text: "restarts", weight: 600 }); break;
        case "note": if (!/^(write|sync)$/.test(event.disk) && !step.events.some(other => other.role)) found.push({ text: event.event.replaceAll("-", " "), colour: colours.muted }); break;
      }
    }
    return found;
  }

  pill(text, x, y, side, { rank = undefined }) {
    const { pen, colours } = this;
    pen.font = `650 11px ${Diagram.FONT}`;
    const width = pen.measureText(text).width + 14;
    pen.fillStyle = colours[{ first: "blue", contending: "orange", asking: "orange", down: "vermilion" }[rank] ?? "rest"];
    pen.beginPath();
    pen.roundRect(side > 0 ? x : x - width, y - 9, width, 18, 9);
    pen.fill();
    pen.fillStyle = ["first", "contending", "asking", "down"].includes(rank) ? colours.inside : colours.ink;
    pen.textAlign = "center";
    pen.textBaseline = "middle";
    pen.fillText(text, x + side * width / 2, y + 0.5);
    return width;
  }

  drawFault(event, y) {
    if (event.k === "end" && this.view.byTime) return;
    const { pen, colours } = this;
    const fault = this.index.faults.find(one => one.id === event.id);
    const colour = colours[FAMILY_COLOURS[fault?.family] ?? "gray"];
    const text = event.k === "fault" ? `⚡ ${event.id} ${event.op}: ${event.what}` : event.k === "heal" ? `${event.id} ${fault?.kind ?? ""} ends` : this.words.of(event);
    const width = this.text(text, Diagram.GUTTER, y, { weight: 600, colour: event.k === "fault" ? colours.ink : colours.muted, room: this.width - 130 });
    pen.strokeStyle = colour;
    pen.lineWidth = 1.5;
    pen.beginPath();
    pen.moveTo(Diagram.GUTTER + width + 8, y);
    pen.lineTo(this.width - 8, y);
    pen.stroke();
  }

  drawViolation(event, y) {
    const { pen, colours } = this;
    if (this.view.byTime) y += 12; // Below the other events of the same moment.
    pen.fillStyle = colours.vermilion;
    pen.beginPath();
    pen.roundRect(Diagram.GUTTER - 4, y - 11, this.width - Diagram.GUTTER - 2, 22, 4);
    pen.fill();
    pen.font = `650 12.5px ${Diagram.FONT}`;
    pen.textAlign = "left";
    pen.textBaseline = "middle";
    pen.fillStyle = colours.inside;
    const text = `✗ ${event.prop} is violated: ${event.msg.split("\n")[0]}`;
    const fits = pen.measureText(text).width <= this.width - Diagram.GUTTER - 20;
    pen.fillText(fits ? text : `✗ ${event.prop} is violated`, Diagram.GUTTER + 6, y + 0.5);
  }

  // Returns whether a label would overlap the one above it in its column, which happens when height is to scale.
  dense(step, y) {
    if (!this.view.byTime) return false;
    const key = this.columnOf.get(step.node);
    const taken = this.taken.get(key);
    if (taken !== undefined && taken.step !== step.i && y - taken.y < 13) return true;
    this.taken.set(key, { y, step: step.i });
    return false;
  }
}
