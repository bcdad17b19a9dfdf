// The ring of keys inside the ring of servers, for systems that divide keys among servers. Each track is a circle of all keys: the outermost
// shows the first owners, the next one the second owners, and so on.
class KeyRing {
  static TRACKS = 60;

  constructor(group, play) {
    this.group = group;
    this.play = play;
    this.parts = element("g", { class: "parts" });
    this.touched = element("g", { class: "touched" });
    group.append(this.parts, this.touched);
  }

  arrange(run, { middle, radius, places }) {
    this.run = run;
    this.middle = middle;
    this.radius = radius;
    this.places = places;
    this.ring = run.result.ring ?? null;
    this.key = null;
    this.parts.replaceChildren();
    this.touched.replaceChildren();
  }

  // Draws the owners as the selected server knows them, or else the newest version, and the keys that clients access.
  draw(state) {
    if (!this.ring) return;
    const { servers } = this.run;
    const [selected] = this.play.selected;
    const number = state.value(selected, this.ring.state) ?? Math.max(0, ...servers.map(node => state.value(node, this.ring.state) ?? 0));
    const version = this.ring.versions.find(one => one.number === number) ?? this.ring.versions[0];
    const down = servers.filter(node => ["", "down"].includes(state.role(node)));
    const key = `${number} ${[...this.play.selected]} ${down}`;
    if (key !== this.key) {
      this.key = key;
      this.drawParts(version, down);
    }
    this.drawKeys(version, state);
  }

  drawParts({ parts }, down) {
    const tracks = Math.max(...parts.map(part => part.owners.length));
    this.height = Math.min(20, KeyRing.TRACKS / tracks);
    const drawn = [];
    for (let track = 0; track < tracks; track++) {
      let begin = 0;
      parts.forEach(({ end, owners }, index) => {
        const owner = owners[track];
        if (parts[index + 1]?.owners[track] === owner) return;
        if (owner !== undefined) drawn.push(...this.drawPart(owner, track, begin, end, down.includes(owner)));
        begin = end;
      });
    }
    this.parts.replaceChildren(...drawn);
  }

  drawPart(owner, track, begin, end, isDown) {
    const radius = this.radius - this.height * (track + 0.5);
    const from = this.angle(begin), until = this.angle(end), length = (until - from) * radius;
    const gap = Math.min(0.6, length / 4) / radius;
    const style = this.play.selected.has(owner) ? "own" : isDown ? "lost" : this.run.servers.indexOf(owner) % 2 ? "odd" : "even";
    const arc = element("path", { d: this.arc(radius, from + gap, until - gap), class: style, "stroke-width": this.height - 1.5 });
    arc.append(element("title", {}, this.play.named(owner)));
    if (length < 8 * owner.length || this.height < 13) return [arc];
    const [x, y] = this.at((from + until) / 2, radius);
    return [arc, element("text", { x, y: y + 4.2, class: style }, this.play.named(owner))];
  }

  // Draws the keys of the clients' present operations, each with lines to its owners.
  drawKeys({ parts }, state) {
    const { keys } = this.ring;
    const drawn = [];
    for (const operation of state.operations.values()) {
      const place = operation.k === "op.invoke" ? keys[operation.key] : undefined;
      if (place === undefined) continue;
      const angle = this.angle(place + 0.5), [x, y] = this.at(angle, this.radius + 5);
      const { owners } = parts.find(({ end }) => end > place);
      if (state.operations.size <= 4) {
        for (const owner of owners) {
          const { x: toX, y: toY } = this.places.get(owner) ?? { x, y };
          drawn.push(element("line", { x1: x, y1: y, x2: toX, y2: toY }));
        }
      }
      drawn.push(element("circle", { cx: x, cy: y, r: 4 }));
      const [labelX, labelY] = this.at(angle, this.radius + 17);
      drawn.push(element("text", { x: labelX, y: labelY + 4 }, brief(operation.key, 8)));
    }
    this.touched.replaceChildren(...drawn.slice(0, 60));
  }

  angle(place) {
    return (place / this.ring.size - 0.25) * 2 * Math.PI;
  }

  at(angle, radius) {
    return [this.middle.x + radius * Math.cos(angle), this.middle.y + radius * Math.sin(angle)];
  }

  // An arc over the whole circle would vanish, so it ends just before.
  arc(radius, from, until) {
    const [x1, y1] = this.at(from, radius), [x2, y2] = this.at(Math.min(until, from + 6.28), radius);
    return `M${x1.toFixed(1)} ${y1.toFixed(1)}A${radius} ${radius} 0 ${until - from > Math.PI ? 1 : 0} 1 ${x2.toFixed(1)} ${y2.toFixed(1)}`;
  }
}
