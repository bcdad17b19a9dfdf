// The picture of the cluster: servers, clients, and the messages between them.
class Cluster {
  // Fields that the squares of a log and the text below them stand for.
  static OF_LOGS = new Set(["log", "term", "lastLogIndex", "lastLogTerm", "lastApplied", "lastInstance", "learned", "accepted", "promised", "leader",
    "votedFor", "votes", "matchIndex", "suspects"]);

  constructor(svg, play) {
    this.svg = svg;
    this.play = play;
    this.layers = Object.fromEntries(["links", "ring", "nodes", "waits", "messages", "cut"].map(name => [name, svg.querySelector("." + name)]));
    this.dots = [];
    this.ring = new KeyRing(this.layers.ring, play);
    this.watchCuts();
    new ResizeObserver(() => {
      if (!this.run) return;
      this.arrange(this.run);
      this.play.draw();
    }).observe(svg);
  }

  // Places the nodes of a run.
  arrange(run) {
    this.run = run;
    const { servers, clients } = run;
    this.svg.classList.toggle("tall", run.result.ring !== undefined || servers.length > 5);
    const { width, height } = this.svg.getBoundingClientRect();
    // The same nodes stay as they are, also to keep the focus.
    const key = [width, height, this.play.hasShortNames, ...servers, "", ...clients].join(" ");
    if (key !== this.key) this.placeNodes(width, height, servers, clients);
    this.key = key;
    this.reach = null;
    this.ring.arrange(run, this.layout);
    this.layers.links.classList.toggle("hidden", run.result.ring !== undefined);
  }

  placeNodes(width, height, servers, clients) {
    this.layout = new Layout(width, height, servers, clients);
    this.places = this.layout.places;
    this.svg.setAttribute("viewBox", `0 0 ${width} ${height}`);
    this.layers.nodes.replaceChildren(...[...this.places].map(([node, place]) => this.make(node, place)));
    if (this.layout.hidden > 0) {
      this.layers.nodes.append(element("text", { class: "hidden-clients", x: 10, y: this.layout.isNarrow ? height - 4 : height - 8 }, `and ${this.layout.hidden} more clients`));
    }
    const shown = clients.filter(client => this.places.has(client));
    this.links = servers.flatMap((one, index) => servers.slice(index + 1).concat(shown).map(other => ({ one, other, path: element("path") }))).slice(0, 200);
    this.layers.links.replaceChildren(...this.links.map(({ path }) => path));
  }

  make(node, place) {
    const { x, y, size, client } = place;
    const group = element("g", { class: "node", transform: `translate(${x} ${y})`, "data-node": node, tabindex: "0", role: "button" });
    if (client) {
      const box = room => ({ x: -size - room, y: -size - room, width: 2 * (size + room), height: 2 * (size + room), rx: 6 + room });
      group.append(element("rect", { ...box(6), class: "halo" }), element("rect", { ...box(0), class: "body" }), element("text", { class: "name", y: 4.5 }, this.play.named(node)),
        ...["doing", "role", "trouble"].map((name, index) =>
          element("text", this.layout.isNarrow ? { class: name, y: [-size - 9, size + 14, -size - 23][index] } : { class: name + " beside", x: size + 10, y: 15 * index - 6 })));
    } else {
      const wide = size >= 24;
      group.append(element("circle", { r: size + 9, class: "halo" }), element("circle", { r: size, class: "body" }),
        element("path", { class: "timer" }), element("text", { class: "name", y: wide ? -3 : 4 }, wide || size > 10 ? this.play.named(node) : ""),
        element("text", { class: "role", y: 13 }), element("text", { class: "trouble", y: -size - 13 }), element("g", { class: "log", transform: `translate(0 ${size + 16})` }));
    }
    group.append(element("g", { class: "sides" }));
    group.addEventListener("click", event => this.play.select(node, event.shiftKey || undefined));
    place.group = group;
    place.parts = Object.fromEntries(["doing", "role", "trouble", "log", "timer", "name", "sides"].map(name => [name, group.querySelector("." + name)]));
    return group;
  }

  // Draws which nodes reach each other. Clients have lines only while a partition is about them.
  drawReach(reach) {
    if (reach === this.reach) return;
    this.reach = reach;
    for (const { one, other, path } of this.links) {
      const there = reach.carries(one, other), back = reach.carries(other, one);
      const isShown = (there || back) && (!this.places.get(other).client || reach.groupsOf(other).length > 0);
      const [from, to] = there ? [one, other] : [other, one];
      const shared = reach.groupsOf(one).filter(group => reach.groupsOf(other).includes(group));
      path.setAttribute("d", isShown ? line(this.places.get(from), this.places.get(to)) : "");
      path.setAttribute("class", `link${there && back ? "" : " oneway"}${reach.isDivided && shared.length === 1 ? " side side" + shared[0] % 4 : ""}`);
    }
    for (const [node, { parts, size, client }] of this.places) {
      const groups = reach.isDivided ? reach.groupsOf(node) : [];
      const radius = client ? size * 1.42 + 5 : size + 9;
      parts.sides.replaceChildren(...groups.map((group, index) => element("path", { class: "side side" + group % 4,
        d: arc(radius, index / groups.length, (index + 1) / groups.length) })));
    }
  }

  // Returns how the partitions of a moment concern a node: what isolates it, or its groups if there are several.
  separation(node) {
    const isolation = this.reach.isolation(node);
    if (isolation) return [isolation];
    const groups = this.reach.isDivided ? this.reach.groupsOf(node).map(group => group + 1) : [];
    return groups.length ? [`group${groups.length > 1 ? "s" : ""} ${groups.join(", ")}`] : [];
  }

  draw(time, state) {
    this.drawReach(this.run.reachAt(time));
    for (const [node, place] of this.places) {
      this.drawNode(node, place, state, time);
      if (place.client) this.drawOperation(place, state.operations.get(node), time);
    }
    this.ring.draw(state);
    this.drawWaits(state);
    this.drawMessages(time);
  }

  drawOperation({ parts }, last, time) {
    const value = last?.value ?? null;
    const words = last && brief(isTransaction(value) ? steps(value)
      : [last.f, last.key, last.key === undefined || value === null ? "" : (last.k === "op.invoke" ? "← " : "→ ") + plain(value)].join(" ").trim(), this.layout.maxLetters);
    const text = !last || last.k !== "op.invoke" && time - last.t > 3 * this.run.latency ? ""
      : words + ({ "op.invoke": " …", "op.fail": ": failed", "op.info": ": unknown" }[last.k] ?? "");
    setText(parts.doing, text);
    parts.doing.classList.toggle("open", last?.k === "op.invoke");
  }

  drawNode(node, { group, parts, size, client }, state, time) {
    const role = state.role(node), rank = this.play.rank(role);
    const faults = this.run.faultsAt(time, node);
    const chosen = this.play.selected.has(node);
    const style = `node ${client ? "client" : "server"} ${rank}${chosen ? " chosen" : ""}${this.reach.isolation(node) ? " alone" : ""}`;
    if (group.getAttribute("class") !== style) group.setAttribute("class", style);
    if (size < 24 && !client) return;
    const term = state.value(node, "term");
    (client ? setText : drawRole)(parts.role, { recovering: "starts", idle: "" }[role] ?? role);
    const troubles = new Set(this.separation(node).concat(faults.map(fault => fault.kind).filter(kind => !["partition", "kill", "stop"].includes(kind))));
    setText(parts.trouble, [...troubles].join(", "));
    if (client) return;
    this.drawTimer(parts.timer, state.timers.get(node), time, size);
    this.drawLog(parts.log, state, node, term);
  }

  // An arc shows how much of the server's longest timer is left.
  drawTimer(path, timer, time, size) {
    const left = timer ? Math.min(0.9999, (timer.at - time) / (timer.at - timer.t)) : 0;
    if (!(left > 0)) {
      path.setAttribute("d", "");
      return;
    }
    path.setAttribute("d", arc(size + 4, 0, left));
  }

  // The last entries of a log as squares with their terms, hollow until they are committed, and what else the server shows.
  drawLog(group, state, node, term) {
    const log = state.value(node, "log"), commit = state.value(node, "commit") ?? 0;
    const facts = this.facts(state.nodes.get(node) ?? {}, log !== undefined, this.places.get(node).letters);
    const key = `${log?.last} ${log?.terms} ${commit} ${term} ${facts}`;
    if (group.dataset.key === key) return;
    group.dataset.key = key;
    const squares = (log?.terms ?? []).map((entry, index) => {
      const at = log.last - log.terms.length + 1 + index;
      const x = (index - log.terms.length / 2) * 16;
      const square = element("g", { class: `entry hue${entry % 5}${at > commit ? " open" : ""}`, transform: `translate(${x} -8)` });
      square.append(element("rect", { width: 14.5, height: 14.5, rx: 2.5 }), element("text", { x: 7.25, y: 11.6 }, entry > 99 ? "·" : entry || "–"));
      return square;
    });
    const words = term === undefined ? [] : [`term ${term}` + (log?.last ? ` · ${log.last} ${log.last === 1 ? "entry" : "entries"}` : "")];
    const first = squares.length ? 21 : 4;
    group.replaceChildren(...squares, ...words.concat(facts).slice(0, 3).map((line, index) => element("text", { class: "term", y: first + 14 * index }, line)));
  }

  // Returns what a server shows besides its log, such as the holder of a lock, the queue for it, or the number of blocks.
  facts(fields, hasLog, letters) {
    return Object.entries(fields).filter(([name, [value, , isShown]]) => isShown && name !== "log" && !(hasLog && Cluster.OF_LOGS.has(name)) && !isEmpty(value))
      .map(([name, [value]]) => brief(this.play.named(`${name} ${this.run.words(name, value)}`), letters));
  }

  // An arrow from one client to another says that it waits for a lock of the other, and at which key. Servers report this as "n1#7 for n2#3 at key 1".
  drawWaits(state) {
    const waits = [...state.nodes.values()].flatMap(({ waiting }) => waiting?.[0] ?? []).map(text => String(text).match(/^(\S+#\d+) for (\S+#\d+) at (.+)$/))
      .filter(Boolean).map(([, one, other, place]) => [this.places.get(this.run.owners.get(one)), this.places.get(this.run.owners.get(other)), place])
      .filter(([from, to]) => from && to && from !== to);
    const key = JSON.stringify(waits);
    if (this.waitsKey === key) return;
    this.waitsKey = key;
    this.layers.waits.replaceChildren(...waits.flatMap(([from, to, place]) => {
      // Both keep to their right, so that two that wait for each other can be told apart.
      const length = Math.hypot(to.x - from.x, to.y - from.y), [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
      const at = (node, way) => `${node.x + dx * way - dy * 7} ${node.y + dy * way + dx * 7}`;
      const label = { x: (from.x + to.x) / 2 - dy * 13, y: (from.y + to.y) / 2 + dx * 15 + 4, class: dy > 0.5 ? "before" : dy < -0.5 ? "after" : "" };
      return [element("path", { d: `M${at(from, from.size + 3)}L${at(to, -to.size - 7)}` }), element("text", label, place)];
    }));
  }

  drawMessages(time) {
    const flying = this.run.messagesAt(time).filter(message => this.places.has(message.from) && this.places.has(message.to) && message.from !== message.to);
    let used = 0;
    for (const message of flying.slice(-300)) {
      for (const fate of message.fates) {
        if (time >= (fate.lost ? fate.seen + this.run.latency : fate.seen)) continue;
        this.drawMessage(this.dots[used] ?? this.addDot(), message, fate, time);
        used++;
      }
    }
    for (const dot of this.dots.slice(used)) {
      if (dot.message) dot.group.setAttribute("class", "message none");
      dot.message = null;
    }
  }

  addDot() {
    const group = element("g", { class: "message none" });
    group.append(element("circle", { r: 13, class: "reach" }), element("circle", { r: 5.5, class: "body" }),
      element("path", { d: "M-5 -5L5 5M5 -5L-5 5", class: "cross" }), element("text", { x: 10, y: 4 }));
    const dot = { group, text: group.lastChild, message: null };
    group.addEventListener("click", () => this.play.selectMessage(dot.message));
    this.layers.messages.append(group);
    this.dots.push(dot);
    return dot;
  }

  drawMessage(dot, message, fate, time) {
    const { x, y } = messagePlace(message, fate, time, this.places, this.run.latency);
    const lost = fate.lost && time >= fate.seen;
    const chosen = this.play.message?.id === message.id;
    const routine = this.run.frequent.has(message.type) && !carries(message.event.body);
    const style = `message ${this.play.rank(message.role)}${lost ? " lost" : ""}${chosen ? " chosen" : ""}${routine ? " routine" : ""}`;
    if (dot.message !== message || dot.style !== style) {
      dot.group.setAttribute("class", style);
      dot.text.textContent = chosen || lost || !this.run.frequent.has(message.type) ? message.type : "";
      Object.assign(dot, { message, style });
    }
    const isLeft = x > this.layout.width - 140; // There is no room for the name to the right of it.
    if (dot.isLeft !== isLeft) {
      dot.isLeft = isLeft;
      dot.text.setAttribute("x", isLeft ? -10 : 10);
      dot.text.style.textAnchor = isLeft ? "end" : "";
    }
    dot.group.setAttribute("transform", `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
  }

  // A line drawn between servers cuts the network.
  watchCuts() {
    const { svg } = this, line = this.layers.cut;
    let start = null;
    const place = event => {
      const matrix = svg.getScreenCTM().inverse();
      return new DOMPoint(event.clientX, event.clientY).matrixTransform(matrix);
    };
    svg.addEventListener("pointerdown", event => {
      if (event.button === 0 && !event.target.closest("[data-node], .message")) start = place(event);
    });
    svg.addEventListener("pointermove", event => {
      if (!start) return;
      const end = place(event);
      for (const [name, value] of Object.entries({ x1: start.x, y1: start.y, x2: end.x, y2: end.y })) line.setAttribute(name, value);
      line.classList.toggle("shown", Math.hypot(end.x - start.x, end.y - start.y) > 30);
    });
    const finish = event => {
      const end = start && place(event);
      const isCut = start && line.classList.contains("shown");
      line.classList.remove("shown");
      if (isCut && event.type === "pointerup") this.cut(start, end);
      else if (start && event.type === "pointerup") this.play.select(null);
      start = null;
    };
    svg.addEventListener("pointerup", finish);
    svg.addEventListener("pointercancel", finish);
    svg.addEventListener("pointerleave", finish);
  }

  cut(start, end) {
    const isLeft = ({ x, y }) => (end.x - start.x) * (y - start.y) - (end.y - start.y) * (x - start.x) > 0;
    const left = this.run.servers.filter(node => isLeft(this.places.get(node)));
    const right = this.run.servers.filter(node => !left.includes(node));
    const side = left.length <= right.length ? left : right;
    if (side.length > 0) this.play.act("cut", side);
  }
}

// Returns whether a message carries data, unlike a heartbeat.
function carries(body) {
  return body !== null && typeof body === "object" && Object.values(body).some(value => Array.isArray(value) ? value.length > 0 : value !== null && typeof value === "object");
}

// Writes a role into a circle. A long one, such as "pre-candidate", takes two lines.
function drawRole(text, role) {
  if (text.textContent === role) return;
  const parts = role.length > 10 ? role.split(/(?<=-)/) : [role];
  text.replaceChildren(...parts.map((part, index) => element("tspan", { x: 0, dy: index ? 11 : 2 - 2 * parts.length }, part)));
}

function isEmpty(value) {
  return value === null || value === "" || Array.isArray(value) && value.length === 0;
}

// Moves the keyboard's focus to a node.
function focusNode(node) {
  /** @type {SVGElement} */ (document.querySelector(`[data-node="${node}"]`))?.focus();
}

// Returns the family of a fault, which decides its colour.
function family(kind) {
  if (kind.startsWith("clock-")) return "clock";
  if (kind.startsWith("disk-")) return "disk";
  return { partition: "cut", clog: "cut", kill: "crash", stop: "crash", pause: "crash", slow: "crash", rolling: "crash",
    loss: "noise", duplicate: "noise", reorder: "noise", corrupt: "noise", delay: "noise", bandwidth: "noise" }[kind] ?? "other";
}
