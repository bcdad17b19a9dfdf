// A finished run: its events, and the state of the cluster at every moment.
//
// Events have the fields of trace.jsonl, which the viewer's trace.js explains. Times are in virtual nanoseconds.
class Run {
  static CHECKPOINT = 400;

  // Takes the scenario with all changes and result.json, with a NUL between them, and trace.jsonl.
  constructor(answer, trace) {
    const [scenario, result] = answer.split("\0");
    this.scenario = scenario;
    this.result = JSON.parse(result);
    this.trace = trace.slice(trace.indexOf("\n") + 1, trace.lastIndexOf("\n") + 1); // Without the header, and without half a line at the end.
    this.events = JSON.parse("[" + this.trace.slice(0, -1).replaceAll("\n", ",") + "]");
    this.end = this.events.at(-1).t;
    this.isCut = this.events.at(-1).k !== "end"; // The engine keeps only the beginning of a very long trace.
    this.servers = [...this.result.system.nodes];
    // Faults and requests can name only the initial clients.
    const joined = new Set(this.events.filter(event => event.event === "joined").map(event => event.n));
    this.clients = this.result.system.clients.filter(client => !joined.has(client));
    this.faults = this.result.plan;
    this.partitions = new Map();
    this.messages = [];
    this.lives = new Map();
    this.owners = new Map();
    this.checkpoints = [];
    this.read();
    this.cursor = null;
  }

  event(id) {
    return this.events[id - 1];
  }

  // Goes through all events once.
  read() {
    const state = new Moment();
    const sent = new Map(), ordinals = new Map();
    const known = new Set([...this.servers, ...this.result.system.clients]);
    this.events.forEach((event, index) => {
      if (index % Run.CHECKPOINT === 0) this.checkpoints.push(state.copy());
      state.apply(event);
      if (event.k === "send") {
        const link = `${event.n} ${event.to} ${event.type}`;
        ordinals.set(link, (ordinals.get(link) ?? 0) + 1);
        const message = { id: event.i, event, from: event.n, to: event.to, type: event.type, at: event.t, number: ordinals.get(link),
          role: state.role(event.n), fates: [] };
        sent.set(event.i, message);
        this.messages.push(message);
      } else if (event.k === "recv" || event.k === "drop") {
        sent.get(event.m)?.fates.push({ at: event.t, lost: event.k === "drop", why: event.why, event });
      } else if (event.k === "state" || event.k === "crash" || event.k === "restart") {
        if (!known.has(event.n)) {
          known.add(event.n);
          this.servers.push(event.n);
        }
        this.live(event, state);
      } else if (event.k === "shows") {
        this.learnOwners(event);
      } else if (event.k === "fault" && event.groups) {
        this.learnGroups(event);
      }
    });
    const delays = this.messages.flatMap(message => message.fates.filter(fate => !fate.lost).map(fate => fate.at - message.at));
    this.rows = this.servers.concat(this.clients.filter(client => this.lives.has(client)));
    this.latency = delays.sort((a, b) => a - b)[delays.length >> 1] ?? 1e6;
    this.indexMessages();
  }

  // Learns whose things are: a server that shows "n1#17 of c2" tells that n1#17 belongs to c2.
  learnOwners(event) {
    for (const text of Object.values(event.d).flat()) {
      const [, thing, client] = typeof text === "string" && text.match(/^(\S+#\d+) of (c\d+)\b/) || [];
      if (thing) this.owners.set(thing, client);
    }
  }

  // Learns who reaches whom during a partition. A node that is in all groups reaches every other one, so the partition does not hit it.
  learnGroups({ id, groups, nodes }) {
    const fault = this.faults.find(one => one.id === id);
    this.partitions.set(id, { groups, nodes, direction: fault.direction });
    const isHit = node => !groups.every(group => group.includes(node));
    if (groups.flat().some(node => !isHit(node))) fault.nodes = [...new Set(groups.flat())].filter(isHit);
  }

  // Returns the value of a node's field as text: times in seconds, and things of clients by the names of these.
  words(name, value) {
    if (/[a-z]At$/.test(name) && typeof value === "number") return seconds(value) + " s";
    return plain(value).replace(/\S+#\d+ of (c\d+)/g, "$1").replace(/\b(c\d+):[0-9a-f]{16}\b/g, "$1").replace(/[^\s,]+#\d+/g, thing => this.owners.get(thing) ?? thing);
  }

  // Returns a text in which commands, such as "Command[clientId=7, …, f=read, key=8, value=null]", are named by their client: "c1's read of 8".
  nameCommands(text) {
    return text.replace(/Command\[clientId=(-?\d+), sequenceNum=\d+, f=([^,]*), key=([^,]*), value=([^\]]*)]/g, (_, id, f, key, value) => {
      const [, client] = this.trace.match(new RegExp(`"n":"(c\\d+)","k":"send"[^\n]*"clientId":${id}\\b`)) ?? [];
      return `${client ? client + "'s" : "a"} ${f}${key === "null" ? "" : " of " + key}${value === "null" ? "" : " with " + value}`;
    });
  }

  // Adds to the life of a node: stretches with one role, each with the term in which it began.
  live(event, state) {
    const life = this.lives.get(event.n) ?? [];
    this.lives.set(event.n, life);
    const role = state.role(event.n), last = life.at(-1);
    if (!last || last.role !== role) {
      if (last) last.until = event.t;
      life.push({ from: event.t, until: this.end, role });
    }
    if (life.at(-1).from === event.t) life.at(-1).term = state.value(event.n, "term");
  }

  // A message is drawn from its sending to its last arrival or loss. Lost ones stay visible for as long as a usual message takes.
  indexMessages() {
    this.slice = Math.max(1, this.end / 500);
    this.flying = Array.from({ length: 502 }, () => []);
    for (const message of this.messages) {
      for (const fate of message.fates) {
        fate.seen = fate.lost ? Math.max(fate.at, message.at + this.latency / 2) : fate.at;
      }
      if (message.fates.length === 0) message.fates.push({ at: Infinity, seen: Infinity, lost: false });
      message.gone = Math.max(...message.fates.map(fate => fate.lost ? fate.seen + this.latency : fate.seen));
      const last = Math.min(500, Math.floor(Math.min(message.gone, this.end) / this.slice));
      for (let slice = Math.floor(message.at / this.slice); slice <= last; slice++) this.flying[slice].push(message);
    }
    const types = {};
    for (const message of this.messages) types[message.type] = (types[message.type] ?? 0) + 1;
    this.frequent = new Set(Object.keys(types).filter(type => types[type] > this.messages.length * 0.04));
  }

  // Returns whether a server ever has a role.
  hasRole(role) {
    return this.servers.some(node => this.lives.get(node)?.some(stretch => stretch.role === role));
  }

  // Returns the messages that are visible at a time.
  messagesAt(time) {
    const slice = this.flying[Math.min(500, Math.floor(time / this.slice))];
    return slice.filter(message => message.at <= time && time < message.gone);
  }

  // Returns the number of events up to and at a time.
  countAt(time) {
    let low = 0, high = this.events.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.events[middle].t <= time) low = middle + 1; else high = middle;
    }
    return low;
  }

  // Returns the state of the cluster after a number of events. It is changed by the next call.
  after(count) {
    const checkpoint = Math.min(this.checkpoints.length - 1, Math.floor(count / Run.CHECKPOINT));
    if (!this.cursor || this.cursor.count > count || count - this.cursor.count > Run.CHECKPOINT) {
      this.cursor = { count: checkpoint * Run.CHECKPOINT, state: this.checkpoints[checkpoint].copy() };
    }
    for (; this.cursor.count < count; this.cursor.count++) this.cursor.state.apply(this.events[this.cursor.count]);
    return this.cursor.state;
  }

  // Returns the faults that last at a time, of all nodes or of one.
  faultsAt(time, node) {
    return this.faults.filter(fault => fault.at <= time && time < (fault.until ?? Infinity) && (!node || fault.nodes.includes(node)));
  }

  // Returns the links that the partitions of a moment leave, as the same object for as long as these last.
  reachAt(time) {
    const lasting = this.faultsAt(time).filter(({ id }) => this.partitions.has(id)).map(({ id }) => id).join(" ");
    if (this.reach?.lasting !== lasting) this.reach = Object.assign(new Reach(lasting.split(" ").flatMap(id => this.partitions.get(id) ?? [])), { lasting });
    return this.reach;
  }

  // Returns the place of the first event that differs from those of another run; -1 if there is none.
  partsFrom(other) {
    if (this.trace === other.trace) return -1;
    let same = 0, end = Math.min(this.trace.length, other.trace.length);
    while (same < end) {
      const middle = (same + end + 1) >> 1;
      if (this.trace.slice(same, middle) === other.trace.slice(same, middle)) same = middle; else end = middle - 1;
    }
    let index = 0;
    for (let line = this.trace.indexOf("\n"); line >= 0 && line < same; line = this.trace.indexOf("\n", line + 1)) index++;
    return index;
  }
}

// Returns a time in seconds, to the millisecond.
function seconds(nanos) {
  return (nanos / 1e9).toFixed(3);
}

// The state of all nodes at a moment.
class Moment {
  constructor(nodes = new Map(), timers = new Map(), operations = new Map()) {
    this.nodes = nodes;
    this.timers = timers;
    this.operations = operations;
  }

  copy() {
    const nodes = new Map([...this.nodes].map(([node, state]) => [node, { ...state }]));
    return new Moment(nodes, new Map(this.timers), new Map(this.operations));
  }

  apply(event) {
    applyState(this.nodes, event);
    if (event.k === "timer.set") {
      const set = this.timers.get(event.n);
      if (!set || set.timer === event.timer || event.at > set.at) this.timers.set(event.n, event);
    } else if (event.k === "crash" || event.role !== undefined || event.k === "timer.fire" && this.timers.get(event.n)?.timer === event.timer) {
      this.timers.delete(event.n);
    } else if (event.k.startsWith("op.")) {
      this.operations.set(event.n, event);
    }
  }

  value(node, name) {
    return this.nodes.get(node)?.[name]?.[0];
  }

  role(node) {
    return this.value(node, "role") ?? "";
  }
}
