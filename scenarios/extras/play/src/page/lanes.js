// The run over time: a lane for each server with its roles and faults, and the moment that is shown.
class Lanes {
  static LEFT = 44;
  static HEIGHT = 30;
  static TOP = 8;

  constructor(svg, input, play) {
    this.svg = svg;
    this.input = input;
    this.play = play;
    this.picture = svg.querySelector(".picture");
    this.pointer = svg.querySelector(".pointer");
    input.addEventListener("input", () => play.seek(input.value / input.max * this.span));
    new ResizeObserver(() => {
      if (!this.run) return;
      this.arrange(this.run, this.parting);
      this.draw(play.time);
    }).observe(svg.parentElement);
  }

  x(time) {
    return Lanes.LEFT + (this.width - Lanes.LEFT - 8) * Math.min(1, time / this.span);
  }

  // Draws a run. From the moment on at which it parts from the run before, that one is shown too, thin and pale.
  arrange(run, parting) {
    this.run = run;
    this.parting = parting;
    this.span = Math.max(run.end, parting?.before.end ?? 0);
    this.width = this.svg.parentElement.clientWidth;
    this.shown = run.rows.slice(0, 24);
    const bottom = Lanes.TOP + this.shown.length * Lanes.HEIGHT;
    this.svg.setAttribute("width", this.width);
    this.svg.setAttribute("height", bottom + 22);
    const drawn = this.shown.flatMap((node, index) => this.lane(node, Lanes.TOP + index * Lanes.HEIGHT));
    drawn.push(...this.axis(bottom));
    if (parting) {
      const x = this.x(parting.at);
      drawn.push(element("line", { x1: x, x2: x, y1: 0, y2: bottom, class: "parting" }));
    }
    if (run.end < this.span) {
      const x = this.x(run.end);
      drawn.push(element("rect", { x, y: 0, width: this.width - 8 - x, height: bottom, class: "over" }));
    }
    for (const violation of run.events.filter(event => event.k === "violation").slice(0, 20)) {
      const x = this.x(this.play.momentOf(violation));
      drawn.push(element("line", { x1: x, x2: x, y1: 0, y2: bottom, class: "violation" }));
    }
    this.picture.replaceChildren(...drawn);
    this.pointer.setAttribute("y2", bottom);
  }

  lane(node, y) {
    const middle = y + 13;
    const drawn = [element("text", { x: Lanes.LEFT - 10, y: middle + 4, class: "lane-name" }, this.play.named(node))];
    const life = this.run.lives.get(node) ?? [];
    for (const stretch of life) drawn.push(...this.stretch(stretch, middle, 20));
    if (this.parting) {
      const { before, at } = this.parting;
      const later = all => (all ?? []).filter(stretch => stretch.until > at);
      const old = later(before.lives.get(node));
      const isSame = JSON.stringify(old) === JSON.stringify(later(life));
      for (const { from, until, role } of isSame ? [] : old) {
        const x = this.x(Math.max(from, at));
        drawn.push(element("rect", { x, y: y + 25, width: Math.max(0, this.x(until) - x), height: 3.5, class: "role past " + this.play.rank(role) }));
      }
    }
    for (const fault of this.run.faults.filter(fault => fault.nodes.includes(node))) {
      const x = this.x(fault.at), width = Math.max(3, this.x(fault.until ?? this.run.end) - x);
      const mark = element("rect", { x, y: y + 1, width, height: 24, rx: 3, class: "fault " + family(fault.kind) });
      mark.append(element("title", {}, `${seconds(fault.at)} s: ${this.play.named(fault.what)}`));
      drawn.push(mark);
    }
    return drawn;
  }

  stretch({ from, until, role, term }, middle, height) {
    const rank = this.play.rank(role);
    const part = { first: 1, contending: 0.75, asking: 0.6, down: 0.7, starting: 0.3, unknown: 0.15 }[rank] ?? 0.5;
    const x = this.x(from), width = Math.max(1, this.x(until) - x - 0.5);
    const bar = element("rect", { x, y: middle - height * part / 2, width, height: height * part, rx: 2, class: "role " + rank });
    bar.append(element("title", {}, `${role || "down"}${term === undefined ? "" : `, term ${term}`}, ${seconds(from)} to ${seconds(until)} s`));
    const words = [role, term && role !== "down" ? `${term}` : ""].join(" ").trim();
    const fits = rank === "first" || rank === "down" ? words : rank === "contending" ? `${term ?? ""}` : "";
    return width > fits.length * 6.4 + 8 && fits ? [bar, element("text", { x: x + width / 2, y: middle + 4, class: "in " + rank }, fits)] : [bar];
  }

  axis(y) {
    const steps = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 60, 120, 300, 600, 1800, 3600];
    const end = this.span / 1e9;
    const step = steps.find(one => end / one <= this.width / 70) ?? 7200;
    const drawn = [];
    for (let time = 0; time <= end + 1e-9; time += step) {
      const x = this.x(time * 1e9);
      drawn.push(element("line", { x1: x, x2: x, y1: y, y2: y + 4, class: "grid" }));
      drawn.push(element("text", { x, y: y + 17, class: time + step > end ? "tick end" : "tick middle" }, `${Number(time.toFixed(3))}${time + step > end ? " s" : ""}`));
    }
    return drawn;
  }

  draw(time) {
    const x = this.x(time).toFixed(1);
    this.pointer.setAttribute("x1", x);
    this.pointer.setAttribute("x2", x);
    this.input.value = this.input.max * time / this.span;
    this.input.setAttribute("aria-valuetext", `${(time / 1e9).toFixed(2)} seconds`);
  }
}
