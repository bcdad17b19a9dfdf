// The state of each node at a moment: a map from node to its fields. A field is a list: its value, the number of the event that reported
// it, and, if the node reported it by Process.describe, a third part: 2 if it is highlighted, or else 1.
class States {
  constructor(trace) {
    this.trace = trace;
  }

  // Returns the states after an event; null while its block is being unpacked.
  after(id) {
    const number = this.trace.place(Math.max(id, this.trace.first));
    if (!this.trace.steps(number)) return null;
    const block = this.trace.blocks[number];
    const nodes = new Map(Object.entries(block.states).map(([node, state]) => [node, { ...state }]));
    for (const event of block.events) {
      if (event.i > id) break;
      applyState(nodes, event);
    }
    return nodes;
  }
}

function applyState(nodes, event) {
  if (event.k === "crash") {
    nodes.set(event.n, { role: ["down", event.i] });
  } else if (event.k === "restart") {
    nodes.set(event.n, {});
  } else if (event.k === "shows") {
    const state = nodes.get(event.n) ?? {};
    for (const [name, value] of Object.entries(event.d)) {
      if (value === null) delete state[name];
      else state[name] = [value, event.i, event.highlights?.includes(name) ? 2 : 1];
    }
    nodes.set(event.n, state);
  } else if (event.k === "state") {
    const state = nodes.get(event.n) ?? {};
    for (const [name, value] of stateFields(event)) state[name] = [value, event.i];
    nodes.set(event.n, state);
  }
}

// Returns the names and values in an event of kind "state".
function stateFields(event) {
  const { i, t, n, k, cause, step, s, d, ...plain } = event;
  return Object.entries({ ...plain, ...d });
}
