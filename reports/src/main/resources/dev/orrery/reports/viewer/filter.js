// Selects the steps to show. Frequent events that change nothing, such as heartbeats, are hidden by default.
class Filter {
  // The share of a run's messages above which a type of message is routine.
  static ROUTINE = 0.04;
  // The number of steps up to which a run is shown whole.
  static SMALL = 500;

  // Takes a function that returns the texts which the viewer shows for a step.
  constructor(index, textsOf) {
    this.textsOf = textsOf;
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
      this.pattern = new RegExp(text, "i");
    } catch (unfinished) {
      this.pattern = null;
    }
    this.version = (this.version ?? 0) + 1;
  }

  // Returns the shown steps of a block; null while it is being unpacked. Remembers blocks without any.
  shown(trace, number) {
    const block = trace.blocks[number];
    if (block.version === this.version && block.none) return [];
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

  shows(step, trace) {
    const { routine, clients, text, node, past } = this.chosen;
    if (past && !past.has(step)) return false;
    if (past?.kind === "chain") return true;
    if (node && step.node !== node && !step.events.some(event => event.to === node || event.from === node || !event.n)) return false;
    if (!clients && this.clients.has(step.node)) return false;
    if (text) return this.matches(step, trace);
    return routine || !this.isRoutine(step, trace);
  }

  // Returns whether a step has the search text, literally or as a regular expression, in what is shown or in any field.
  matches(step, trace) {
    this.isGuess ||= step.events.some(({ m }) => m !== undefined && trace.has(m) && !trace.event(m));
    const wanted = this.chosen.text.toLowerCase();
    return [...this.textsOf(step), ...step.events.map(event => searchText(event, trace))]
      .some(text => text.toLowerCase().includes(wanted) || this.pattern?.test(text));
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
