// The events of the run. They are stored in packed blocks; a block is unpacked when it is first needed. A long trace has gaps between blocks.
//
// An event has the field names of trace.jsonl:
//   i      number of the event; numbers have no gaps
//   t      virtual time in nanoseconds
//   n      node; missing for faults, violations and the end of the run
//   k      kind, such as "send", "recv", "timer.fire" or "crash"
//   cause  number of the event that led to it
//   m      number of the event that sent the message; for events about a message that is on its way, arrives or is lost
// Other fields depend on the kind, such as "type" and "body" of a message. The viewer adds "step", the step that the event is part of.
//
// A step is a group of events: everything one node does at one moment for one reason. It has i, t and node of its first event,
// and the number that the terminal shows. That number is 0 in a trace that a version before 0.4.0 wrote.
class Trace {
  static MAX_UNPACKED = 24;

  constructor(index, texts) {
    this.blocks = index.blocks.map(([first, start, last = Infinity], number) => ({ number, first, start, last, text: texts[number] }));
    this.first = this.blocks[0].first;
    this.last = index.last;
    this.end = index.end;
    this.onload = () => {};
  }

  // Returns whether the trace has an event, unpacked or not.
  has(id) {
    const { first, last } = this.blocks[this.place(id)];
    return id >= first && id <= Math.min(last, this.last);
  }

  // Returns the index of the block that contains an event.
  place(id) {
    return this.lastBlock(block => block.first <= id);
  }

  lastBlock(begins) {
    let low = 0, high = this.blocks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (begins(this.blocks[middle])) low = middle; else high = middle - 1;
    }
    return low;
  }

  // Returns the steps of a block, or null while it is being unpacked.
  steps(number) {
    const block = this.blocks[number];
    block.used = performance.now();
    if (!block.steps) this.load(number);
    return block.steps ?? null;
  }

  async load(number) {
    const block = this.blocks[number];
    if (block.steps) return;
    block.loading ??= unpack(block.text).then(text => {
      this.makeRoom();
      Object.assign(block, readBlock(JSON.parse(text), block), { loading: null, used: performance.now() });
      this.onload();
    });
    await block.loading;
  }

  makeRoom() {
    const unpacked = this.blocks.filter(block => block.steps).sort((a, b) => a.used - b.used);
    for (const block of unpacked.slice(0, Math.max(0, unpacked.length - Trace.MAX_UNPACKED))) {
      block.steps = block.events = block.fates = undefined;
    }
  }

  // Returns an event by its number; undefined if the trace does not have it or its block is not unpacked yet.
  event(id) {
    if (!this.has(id)) return undefined;
    const number = this.place(id);
    return this.steps(number) ? this.blocks[number].events[id - this.blocks[number].first] : undefined;
  }

  // Returns the last step up to a virtual time.
  async stepAt(time) {
    const number = this.lastBlock(block => block.start <= time);
    await this.load(number);
    const steps = this.blocks[number].steps;
    return steps.filter(step => step.t <= time).pop() ?? steps[0];
  }

  // Returns the step with a number, or the next one that has events.
  async stepNumbered(number) {
    let low = 0, high = this.blocks.length - 1;
    const find = async block => {
      await this.load(block);
      return this.blocks[block].steps.find(step => step.node && step.number >= number);
    };
    while (low < high) {
      const middle = (low + high) >> 1;
      if (await find(middle)) high = middle; else low = middle + 1;
    }
    return await find(low) ?? this.blocks[low].steps.at(-1);
  }

  // Returns the events at which the copies of a message arrived or were lost, as far as they are in the blocks after its sending.
  fates(send) {
    const found = [];
    const from = this.place(send.i);
    for (let number = from; number < Math.min(from + 4, this.blocks.length) && (found.length === 0 || number < from + 2); number++) {
      if (this.steps(number)) found.push(...(this.blocks[number].fates.get(send.i) ?? []));
    }
    return found;
  }

  /**
   * Returns the fates of a message, however late they are; undefined while the search runs. Searched blocks are not kept unpacked.
   * @param {{i: number}} send
   * @returns {any[] | undefined}
   */
  searchFates(send) {
    const near = this.fates(send);
    if (near.length > 0) return near;
    if (this.lateFates?.id !== send.i) this.findFates(this.lateFates = { id: send.i, found: undefined });
    return this.lateFates.found;
  }

  /** @param {{id: number, found: any[] | undefined}} search */
  async findFates(search) {
    let found;
    for (const block of this.blocks.slice(this.place(search.id))) {
      if (found || search !== this.lateFates) break;
      found = readBlock(JSON.parse(await unpack(block.text)), block).fates.get(search.id);
    }
    search.found = found ?? [];
    this.onload();
  }
}

async function unpack(text) {
  const bytes = Uint8Array.from(atob(text), sign => sign.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Response(stream).text();
}

// Kinds of events that always begin a new step.
const BEGINNINGS = new Set(["recv", "timer.fire", "crash", "restart", "fault", "heal", "violation", "end"]);

// Turns the columns of a block into events and steps. A time is stored as the distance from the event before; a cause or message as the
// distance back to that event.
function readBlock(columns, block) {
  const events = [], steps = [], fates = new Map();
  let time = block.start, number = 0, step = null;
  columns.r.forEach((event, offset) => {
    event.i = block.first + offset;
    event.t = time += columns.t[offset];
    event.n = columns.n[offset];
    event.k = columns.k[offset];
    event.cause = columns.c[offset] && event.i - columns.c[offset];
    if (event.m !== undefined) event.m = event.i - event.m;
    number += columns.p?.[offset] ?? 0;
    if (!step || number !== step.number || !belongs(event, step)) {
      step = { number, i: event.i, t: event.t, node: event.n, events: [] };
      steps.push(step);
    }
    step.node ??= event.n;
    step.events.push(event);
    event.step = step;
    events.push(event);
    if (event.k === "recv" || event.k === "drop") {
      fates.set(event.m, [...(fates.get(event.m) ?? []), event]);
    }
  });
  return { events, steps, fates, states: columns.s, medianLatency: medianLatency(events, block.first) };
}

// Returns the median latency of messages in nanoseconds.
function medianLatency(events, first) {
  const delays = events.filter(event => event.k === "recv" && event.m >= first).map(event => event.t - events[event.m - first].t);
  return delays.sort((a, b) => a - b)[delays.length >> 1] ?? Infinity;
}

function belongs(event, step) {
  if (BEGINNINGS.has(event.k) || event.t !== step.t) return false;
  if (event.n && step.node && event.n !== step.node) return false;
  if (step.number && event.n && event.n === step.node) return true;
  const [first] = step.events;
  return event.cause >= step.i || (event.cause === first.cause && event.n === step.node && !BEGINNINGS.has(first.k));
}
