// The actions on nodes and messages, each with the fault or the delivery that it adds to the scenario.
//
// A change has the line for the engine, the words for the reader, and the virtual time at which it takes effect. Faults name nodes, never
// roles: with another past, a role may belong to another node.
const SERVER_ACTIONS = {
  kill: { key: "k", label: "Kill", hint: "crash, and lose what was not synced",
    fault: (nodes, { length }) => `kill: {target: ${target(nodes)}${length ? `, restart-after: ${length}` : ""}}`,
    words: (nodes, { length }) => `kill ${list(nodes)}` + (length ? `, back after ${spaced(length)}` : "") },
  pause: { key: "p", label: "Pause", hint: "as in a long garbage collection", lasts: true,
    fault: nodes => `pause: {target: ${target(nodes)}}`,
    words: (nodes, { length }) => `pause ${list(nodes)}${during(length)}` },
  cut: { key: "c", label: "Isolate", hint: "no message gets through to the others", lasts: true, whileDown: true,
    fault: nodes => nodes.length === 1 ? `partition: {target: ${target(nodes)}}` : `partition: {shape: groups, groups: [[${nodes.join(", ")}]]}`,
    words: (nodes, { length }) => `isolate ${list(nodes)}${during(length)}` },
  expire: { key: "x", label: "Time out", hint: "its timer fires now",
    fault: (nodes, { timer }) => `timeout: {target: ${target(nodes)}, timer: ${timer}}`,
    words: (nodes, { timer }) => `fire the ${timer} timer${nodes.length > 1 ? "s" : ""} of ${list(nodes)}` },
  slow: { key: "w", label: "Slow down", hint: "each step takes 50 ms", lasts: true,
    fault: nodes => `slow: {target: ${target(nodes)}, factor: 50, cost: 1ms}`,
    words: (nodes, { length }) => `slow down ${list(nodes)}${during(length)}` },
  lead: { key: "l", label: "Make leader", hint: "ask the leader to hand over", one: true, role: "leader",
    fault: nodes => `transfer-leadership: {target: ${target(nodes)}}`,
    words: nodes => `transfer leadership to ${list(nodes)}` },
  wipe: { key: "e", label: "Wipe disk", hint: "crash, and come back with an empty disk",
    fault: (nodes, { length }) => `kill: {target: ${target(nodes)}, restart-after: ${length || "1s"}, disk: wipe}`,
    words: (nodes, { length }) => `wipe the disk of ${list(nodes)}, back after ${spaced(length || "1s")}` },
  clock: { key: "t", label: "Clock +10 s", hint: "set the wall clock ahead",
    fault: nodes => `clock-jump: {target: ${target(nodes)}, by: 10s}`,
    words: nodes => `set the clock of ${list(nodes)} 10 s ahead` },
};

const MESSAGE_ACTIONS = {
  lose: { key: "d", label: "Drop", fate: () => "lost: true", words: "drop" },
  hold: { key: "h", label: "Delay by 1 s", fate: latency => `after: ${latency + 1e9}ns`, words: "delay" },
  double: { key: "b", label: "Duplicate", fate: (latency, usual) => `after: ${latency}ns, again: ${latency + usual}ns`, words: "duplicate" },
};

// Returns the change for an action on servers.
//   length  a duration such as 2s; empty for the rest of the run
//   timer   the name of the timer that the first of them waits for
function serverChange(name, nodes, time, { length, timer }) {
  const action = SERVER_ACTIONS[name];
  const at = Math.ceil(time / 1e6);
  const lasts = action.lasts && length ? `, for: ${length}` : "";
  return { line: `faults.+={${action.fault(nodes, { length, timer })}, at: ${at}ms${lasts}}`, words: action.words(nodes, { length, timer }), at: at * 1e6 };
}

// Returns the change for an action on a message. It is identified by its link, its type and its number among those.
function messageChange(name, message, usual) {
  const { from, to, type, number, at } = message;
  const arrival = message.fates.find(fate => !fate.lost && fate.at !== Infinity);
  const latency = arrival ? arrival.at - at : usual;
  const fate = MESSAGE_ACTIONS[name].fate(latency, usual);
  return { line: `network.deliveries.+={from: ${from}, to: ${to}, kind: ${type}, number: ${number}, ${fate}}`,
    words: `${MESSAGE_ACTIONS[name].words} ${type} from ${from} to ${to}`, at, message: `${type} ${number} of ${from} to ${to}` };
}

// Returns whether a change is about a message that a later change is about too. A message has only one fate.
function isSuperseded(change, changes) {
  return change.message !== undefined && changes.findLast(other => other.message === change.message) !== change;
}

// Returns changes as the text that the engine takes.
function linesOf(changes) {
  return changes.filter(change => !isSuperseded(change, changes)).map(change => change.line).join("\n");
}

// Returns the change for an operation that a client is asked for. Its function and arguments are those of the scenario's language.
function operationChange(client, time, { f, key, value }) {
  const at = Math.ceil(time / 1e6);
  const given = Object.entries({ key, value }).filter(([, argument]) => argument !== undefined);
  return { line: `workload.operations.+={client: ${client}, f: ${f}${given.map(([name, text]) => `, ${name}: ${text}`).join("")}, at: ${at}ms}`,
    words: `ask ${client} for ${f}${given.map(([name, text]) => `, ${name} ${text}`).join("")}`, at: at * 1e6 };
}

// Returns a transaction, as the scenario's language writes it, with one more step: on the next key and, unless it reads, with a new argument.
function withStep(transaction, f) {
  const steps = [...transaction.matchAll(/\[(\w+), (\d+), (\w+)]/g)].map(([, function_, key, value]) => ({ function_, key, value }));
  const key = 1 + Math.max(0, ...steps.map(step => Number(step.key)));
  const [, letters = "a", number = 0] = steps.map(({ value }) => value.match(/^([a-z]+)(\d+)$/)).findLast(Boolean) ?? [];
  const step = `[${f}, ${key}, ${f === "r" ? "null" : letters + (Number(number) + 1)}]`;
  return steps.length ? transaction.replace(/]\s*$/, `, ${step}]`) : `[${step}]`;
}

// Returns a change of a setting. A later one for the same setting replaces it.
function settingChange(setting, value, words) {
  return { line: `${setting}=${value}`, words, setting };
}

function target(nodes) {
  return `{nodes: [${nodes.join(", ")}]}`;
}

function list(nodes) {
  return nodes.length < 2 ? nodes.join("") : `${nodes.slice(0, -1).join(", ")} and ${nodes.at(-1)}`;
}

function during(length) {
  return length ? ` for ${spaced(length)}` : "";
}

function spaced(length) {
  return length.replace(/(\d)([a-z])/, "$1 $2");
}
