// Raft servers in a circle, with their terms, election timers, votes and messages. Options:
//   values   true: a server shows the last value in its log instead of its term, with a question mark until it knows that the value is committed
//   logs     the number of columns in a table of the logs
//   clients  false: omits the clients

/** Draws a server around the origin. @param {Run} run @param {Scene} scene @param {string} server @param {Place & {side: number}} place "side" is -1 for a note above, 1 below */
function raftServer(run, { time, name }, server, { size, side }, value) {
  const state = run.after(run.countAt(time)), role = state.role(server), term = state.value(server, "term") ?? 0, timer = state.timers.get(server);
  if (role === "down") return crashedServer(name(server), size);
  const isLeader = role === "leader", votes = state.value(server, "votes") ?? [], votedFor = !state.value(server, "leader") && state.value(server, "votedFor");
  const longest = Math.max(...run.events.filter(event => event.k === "timer.set" && event.timer === "election").map(({ t, at }) => at - t));
  const isPartitioned = run.faults.some(({ kind, nodes, at, until }) => kind === "partition" && nodes.includes(server) && at <= time && !(until && until <= time));
  const y = side * (size + (isPartitioned ? 22 : 18));
  const note = isLeader ? label(0, y, say("leader"), "own halo") : role === "candidate"
    ? thing("vote", run.servers.map((_, index) => disc(13 * (index - (run.servers.length - 1) / 2), y, 5, index < votes.length ? "solid" : "panel")))
    : votedFor && thing("vote", label(0, y, say("votedFor", { server: name(votedFor) }), "halo"));
  return thing(role, isPartitioned && thing("partition", disc(0, 0, size + 13, "zone")),
    thing(role === "candidate" ? role : termColour(term), disc(0, 0, size, isLeader || role === "candidate" ? "solid" : "tint"),
      label(0, size > 24 ? -8 : 0, name(server), role === "follower" ? "strong large" : "inside large"),
      size > 24 && label(0, 10, value ?? say("term", { term }), role === "follower" ? "" : "inside"), note),
    !isLeader && timer?.timer === "election" && thing("timer", countdown(size + 5, (timer.at - time) / longest)));
}

/** Draws a client around the origin, with the state of its latest write. @param {Run} run @param {Scene} scene @param {string} client */
function raftClient(run, { time, name }, client) {
  const last = operationsOf(run).findLast(one => one.client === client && one.from <= time), outcome = last && (last.until <= time ? last.outcome : "open");
  return thing(client, clientBox(name(client), 19, "solid"), last && thing(outcome === "ok" ? "passed" : outcome === "open" ? "waiting" : "lost",
    label(0, 31, say("outcome-" + outcome, { value: last.value }), "own halo")));
}

/** @param {Run} run */
function raftMessage(run, { id, type, from }, body) {
  if (type === "RequestVote") return thing("candidate", pill("?"));
  if (type === "RequestVoteReply") return thing(body.voteGranted ? "vote" : "denied", pill(body.voteGranted ? "✓" : "✗"));
  if (type === "ClientRequest") return thing(from, entryTile(body.command.value, 26, 26));
  if (type === "ClientReply" && body.status === "OK") return thing("passed", pill("OK"));
  if (body.entries?.length > 0) return thing(termColour(body.entries.at(-1).term), entryTile(body.entries.at(-1).command?.value ?? "", 24, 24));
  const isFirstAck = body.success && id === run.messages.find(other => other.from === from && other.type === type && other.event.body.index === body.index).id;
  return thing(termColour(body.term), isFirstAck ? pill("✓") : disc(0, 0, type === "AppendEntries" ? 5 : 3, "solid"));
}

/** @param {Run} run @param {Scene["name"]} name @returns {Beat[]} */
function electionStory(run, name) {
  const starts = notesOf(run, "election-started");
  const rounds = [...new Set(starts.map(({ d }) => d.term))].flatMap(term => {
    const own = starts.filter(({ d }) => d.term === term), vote = notesOf(run, "vote-given").find(({ d }) => d.term === term);
    return [beat(own[0].t, own.length > 1 ? "candidates" : "candidate", { nodes: listOf(own.map(({ n }) => n), name), term }),
      vote ? beat(vote.t, "votes") : own.length > 1 && beat(own[0].t + run.latency, "split", {}, true)];
  });
  const deposed = run.servers.flatMap(server => run.lives.get(server).filter((stretch, index, life) => stretch.role === "follower" && life[index - 1]?.role === "leader")
    .map(({ from }) => beat(from, "steps-down", { server: name(server) })));
  return [beat(0, "timers"), ...rounds, ...notesOf(run, "leader-elected").map(({ n, t, d }) => beat(t, "elected", { server: name(n), term: d.term })), ...deposed].filter(Boolean);
}

/** @param {Run} run @param {Scene["name"]} name @returns {Beat[]} */
function writeStory(run, name) {
  const writes = operationsOf(run).flatMap(({ client, value, from, until, outcome }) => {
    const sent = run.messages.find(({ event }) => event.body?.entries?.some(({ command }) => command?.value === value));
    const reply = outcome === "ok" && run.messages.findLast(({ type, to, at }) => type === "ClientReply" && to === client && at < until);
    const values = { client: name(client), value }, waits = sent && outcome !== "ok" && sent.at + 3 * run.latency;
    return [beat(from, "request", values), sent && beat(sent.at, "replicate", { ...values, server: name(sent.from) }),
      reply && beat(reply.at, "commit", { ...values, server: name(reply.from) }), waits && beat(waits, "no-majority", values, true),
      outcome === "info" && beat(until, "gives-up", values)];
  });
  const redirects = run.messages.filter(({ type, event }) => type === "ClientReply" && event.body.leaderHint)
    .map(({ at, from, to, event }) => beat(at, "redirect", { server: name(from), client: name(to), leader: name(event.body.leaderHint) }));
  return [...writes, ...redirects, ...notesOf(run, "entry-overwritten").map(({ n, t }) => beat(t, "overwritten", { server: name(n) }))].filter(Boolean);
}

/** @type {View} */
const raft = {
  facts({ run }, { from = 0, until }) {
    // The run can continue long after the figure's last moment, but the sentences describe the logs that the reader sees.
    const all = logsAt(run, until * 1e9), written = all.map(({ entries }) => entries.filter(({ value }) => value !== ""));
    const between = run.messages.filter(one => run.servers.includes(one.from) && run.servers.includes(one.to) && one.at >= from * 1e9 && one.at <= until * 1e9);
    const completed = operationsOf(run).filter(({ outcome }) => outcome === "ok");
    return {
      committed: [...new Set(written.flat().filter(entry => entry.isCommitted).map(({ value }) => value))].join(" "),
      replicas: written.filter(entries => entries.length > 0).length,
      versions: new Set(all.map(({ entries }) => entries.map(({ term }) => term).join())).size,
      overwritten: notesOf(run, "entry-overwritten").length,
      leaders: notesOf(run, "leader-elected").length,
      twoLeaders: round(secondsOf(overlapsOf(run, "leader")), 1),
      completed: completed.length,
      messages: between.length,
      latency: round(1000 * secondsOf(completed.slice(-1))),
      ...lastOperations(run),
    };
  },

  story: ({ run }, name) => [...electionStory(run, name), ...writeStory(run, name), ...faultStory(run, name)],

  draw({ run }, scene, { values, logs = 0, clients = true }) {
    const HEIGHT = 322, { width, time } = scene, { servers } = run, isBeside = width >= 480;
    const cells = { columns: logs, step: Math.min(isBeside ? 44 : 64, (isBeside ? 168 : width - 60) / logs), height: isBeside ? 40 : 25 };
    const tableWidth = logs && 30 + logs * cells.step, tableHeight = logs && 20 + servers.length * cells.height;
    const room = isBeside ? width - tableWidth : width, radius = Math.min(logs ? 116 : 150, room / 2 - 46);
    const places = new Map(servers.map((node, index) => {
      const angle = 2 * Math.PI * index / servers.length;
      return [node, { x: room / 2 + radius * Math.sin(angle), y: 169 - 111 * Math.cos(angle), size: servers.length > 5 ? 21 : 30, side: Math.cos(angle) > 0 ? -1 : 1 }];
    }));
    if (clients) run.clients.forEach((node, index) => places.set(node, { x: room / 2 + (index ? 1 : -1) * Math.min(210, room / 2 - 34), y: 24, size: 19, side: 1 }));
    const latest = values ? logsAt(run, time).map(({ entries }) => entries.findLast(({ value }) => value !== "")) : [];
    const stored = latest.map(entry => `x = ${entry?.value ?? 0}${entry && !entry.isCommitted ? "?" : ""}`);
    return picture(width, HEIGHT + (isBeside ? 0 : tableHeight), [
      linksBetween(run, time, places, servers.flatMap((one, index) => servers.slice(index + 1).map(other => [one, other]))),
      servers.map((node, index) => placed(places.get(node), raftServer(run, scene, node, places.get(node), stored[index]))),
      clients && run.clients.map(node => placed(places.get(node), raftClient(run, scene, node))),
      logs > 0 && placed(isBeside ? { x: room, y: (HEIGHT - tableHeight) / 2 } : { x: (width - tableWidth) / 2 - 10, y: HEIGHT }, logTable(run, scene, cells)),
      messagesBetween(run, time, places, (message, body) => raftMessage(run, message, body)),
    ]);
  },
};
