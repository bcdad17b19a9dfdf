// Selects the steps to show. Frequent events that change nothing, such as heartbeats, are hidden by default.
class Filter {
  // The share of a run's messages above which a type of message is routine.
  static ROUTINE = 0.04;
  // The number of steps up to which a run is shown whole.
  static SMALL = 500;

  constructor(index) {
    const all = Object.values(index.messages).reduce((sum, sent) => sum + sent, 0);
    this.frequent = new Set(Object.keys(index.messages).filter(type => index.messages[type] > all * Filter.ROUTINE));
    this.clients = new Set(index.clients);
    // Maelstrom nodes do their work with clients and services, so only their gossip can be routine.
    this.gossipers = index.isMaelstrom ? new Set(index.nodes) : null;
    this.isSmall = index.steps <= Filter.SMALL;
    // Without roles, a change of state is the only sign that a step matters.
    this.showsChanges = index.roles.every(([, , role]) => role === "down" || !role);
    this.set({});
  }

  set({ routine = this.isSmall, clients = true, text = "", node = "", past = null }) {
    this.chosen = { routine, clients, text, node, past };
    try {
      this.pattern = text ? new RegExp(text, "i") : null;
    } catch (unfinished) {
      this.pattern = new RegExp(text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"), "i");
    }
    // Only blocks that contain a word need to be unpacked. This does not hold for text with spaces: its parts may be apart in a block.
    this.isWord = /^[\w.:-]+$/.test(text);
    this.version = (this.version ?? 0) + 1;
  }

  // Returns the shown steps of a block; null while it is being unpacked. Remembers blocks without any.
  shown(trace, number) {
    const block = trace.blocks[number];
    if (block.version === this.version && block.none) return [];
    if (this.isWord && !block.steps && !this.mayMatch(trace, number)) {
      if (this.mayMatch(trace, number) === undefined) return null;
      Object.assign(block, { version: this.version, none: true });
      return [];
    }
    const steps = trace.steps(number);
    if (!steps) return null;
    if (block.version !== this.version || block.shownOf !== steps) {
      this.isGuess = false;
      block.shown = steps.filter(step => this.shows(step, trace));
      block.shownOf = steps;
      block.version = this.isGuess ? 0 : this.version; // Version 0 filters the block again once the one before it is unpacked.
      block.none = block.shown.length === 0;
    }
    return block.shown;
  }

  // The type of a received message is stored with its sending, which may be in the block before.
  mayMatch(trace, number) {
    const before = number > 0 ? trace.matches(number - 1, this.pattern) : false;
    const here = trace.matches(number, this.pattern);
    return here || before || (here === undefined || before === undefined ? undefined : false);
  }

  shows(step, trace) {
    const { routine, clients, node, past } = this.chosen;
    if (past && !past.has(step)) return false;
    if (past?.kind === "chain") return true;
    if (node && step.node !== node && !step.events.some(event => event.to === node || event.from === node || !event.n)) return false;
    if (!clients && this.clients.has(step.node)) return false;
    if (this.pattern) return step.events.some(event => this.pattern.test(searchText(event, trace)));
    return routine || !this.isRoutine(step, trace);
  }

  isRoutine(step, trace) {
    return step.events.every(event => {
      switch (event.k) {
        case "timer.set": case "timer.fire": return true;
        case "shows": return !this.showsChanges;
        case "note": return event.disk === "write" || event.disk === "sync";
        case "send": return this.isFrequent(event, true);
        case "recv": return this.isFrequent(trace.event(event.m), trace.has(event.m));
        default: return false;
      }
    });
  }

  // The type of a message is unknown until the block of its sending is unpacked; it is taken for a frequent one until then.
  isFrequent(send, exists) {
    this.isGuess ||= !send && exists;
    if (send && this.gossipers && !(this.gossipers.has(send.n) && this.gossipers.has(send.to))) return false;
    return !send || (this.frequent.has(send.type) && caption(send) === send.type);
  }
}

// Returns the type of a message or, if it carries bytes that are text, as between ordinary programs, the text.
function caption(send) {
  if (send.type === "Segment" && typeof send.body?.text === "string") return `“${brief(send.body.text, 30)}”`;
  const bytes = typeof send.body?.data === "string" && /^0x(.{2})+$/.test(send.body.data) ? send.body.data.slice(2).match(/../g) : [];
  const text = String.fromCharCode(...bytes.slice(0, 60).map(byte => parseInt(byte, 16))).trim();
  return /^[ -~]+$/.test(text) ? `“${brief(text, 30)}”` : send.type;
}

// Returns the text of an event in which a search looks: its node, kind and all fields.
function searchText(event, trace) {
  const { i, t, n, k, cause, step, ...rest } = event;
  const type = k === "recv" || k === "drop" ? trace.event(event.m)?.type ?? "" : "";
  return `${n ?? ""} ${k} ${type} ${exact(rest).replaceAll('"', "")}`;
}
