// A lock server with its lease, two clients, and the storage that they write to. Options:
//   storage  true: draws the storage with its latest writes
//   bank     true: draws the storage as five accounts
//   tokens   true: draws the fencing tokens

/** Returns the facts that all views of locks share. @param {Run} run @returns {Facts} */
function lockFacts(run) {
  const waits = [...run.lives.values()].flat().filter(({ role }) => role === "waiting"), writes = writesOf(run);
  const acquired = operationsOf(run).filter(({ f, outcome }) => f === "acquire" && outcome === "ok");
  return {
    overlap: round(secondsOf(overlapsOf(run, "holder")), 2),
    wait: round(Math.max(0, ...waits.map(wait => secondsOf([wait]))), 1),
    stale: writes.filter(write => write.isStale).length,
    rejected: writes.filter(write => write.isRejected).length,
    rejectedToken: writes.find(write => write.isRejected)?.token ?? 0,
    expired: notesOf(run, "lease-expired").length,
    sum: sumOf(balancesAt(run, run.end)),
    fastestLock: round(1000 * Math.min(1e3, ...acquired.map(one => secondsOf([one])))),
    lastLock: round((acquired.at(-1)?.until ?? 0) / 1e9, 1),
  };
}

/** Draws a client around the origin, with a padlock while it believes that it holds the lock. @param {Run} run @param {Scene} scene @param {string} client */
function lockClient(run, { time, name }, client, size, showsToken = false) {
  const state = run.after(run.countAt(time)), role = state.role(client), holds = role === "holder";
  const isShared = holds && run.clients.every(one => state.role(one) === "holder");
  const fault = run.faultsAt(time, client).find(({ kind }) => kind === "pause" || kind === "clog");
  const status = role === "down" ? "down" : fault?.kind ?? (holds ? "holds" : role === "waiting" && "waits");
  return [isShared && thing("overlap", element("rect", { x: -size - 8, y: -size - 8, width: 2 * size + 16, height: 2 * size + 16, rx: 15, class: "alarm" })),
    thing(role === "down" ? "down" : client, clientBox(fault?.kind === "pause" ? "" : name(client), size, role === "down" ? "dead" : holds ? "solid" : "tint")),
    fault?.kind === "pause" && thing("pause", box(-size - 4, -size - 4, 2 * size + 8, 2 * size + 8, "trouble"), label(0, 4, "❄", "own huge"), label(-size + 9, size - 10, name(client), "strong")),
    holds && placed({ x: size, y: -size }, thing(client, disc(0, 0, 18, "hollow whole"), padlock())),
    holds && showsToken && placed({ x: -size, y: -size }, tokenCoin(state.value(client, "fence"), 16)),
    status && thing(fault?.kind ?? (role === "down" ? "down" : client), label(0, size + 19, say(status), "strong halo"))];
}

/** Draws the only lock server around the origin: the holder, and the time left on its lease. @param {Run} run @param {Scene} scene @param {string} server */
function leaseServer(run, { time, name }, server) {
  const state = run.after(run.countAt(time)), holder = state.value(server, "holder");
  if (state.role(server) === "down") return crashedServer(name(server), 42);
  // The server extends a lease when a renewal arrives, but resets its timer only when the timer fires.
  const length = run.events.find(({ n, timer }) => n === server && timer === "lease"), granted = state.nodes.get(server)?.holder?.[1];
  const renewed = run.messages.findLast(({ type, to, at, event }) => type === "KeptAlive" && event.body.held && to === holder && at <= time);
  const left = holder && Math.max(0, Math.max(run.event(granted).t, renewed?.at ?? 0) + length.at - length.t - time);
  return thing(holder ?? "lease", disc(0, 0, 42, "panel"), thing("lease", thing(holder ?? "lease", countdown(47, holder ? left / (length.at - length.t) : 0))),
    label(0, -9, holder ? name(holder) : say("free"), holder ? "own huge" : "muted"), holder && label(0, 14, say("leaseLeft", { value: (left / 1e9).toFixed(1) })));
}

/** @type {View} */
const lock = {
  facts: ({ run }) => lockFacts(run),

  story({ run }, name, { storage, bank, tokens }) {
    const suffix = tokens ? "-token" : "", expiries = notesOf(run, "lease-expired");
    const grants = notesOf(run, "lock-acquired").map(({ n, t, d }) => {
      const expiry = expiries.find(one => one.t <= t && t - one.t < 2 * run.latency);
      return beat(expiry?.t ?? t - run.latency, (expiry ? "regrant" : "grant") + suffix, { client: name(n), token: d.fence });
    });
    const writes = storage || bank ? writesOf(run).flatMap(({ at, sentAt, client, token, isRejected, isStale }) => {
      const values = { client: name(client), token, highest: run.after(run.countAt(at)).value(run.servers.at(-1), "highestFence") ?? 0 };
      return [beat(sentAt, "write" + suffix, values), (isRejected || isStale) && beat(at, isStale ? "stale" : "rejected", values, isStale)];
    }) : [];
    return [beat(0, "ask"), ...faultStory(run, name), ...grants, ...overlapsOf(run, "holder").map(({ from }) => beat(from, "overlap", {}, true)), ...writes].filter(Boolean);
  },

  draw({ run }, scene, options) {
    const { width, time, name } = scene, hasStorage = options.storage || options.bank, servers = run.servers.slice(0, -1), storage = run.servers.at(-1);
    const middle = width / 2, spread = Math.min(180, middle - 54), state = run.after(run.countAt(time));
    const places = new Map(servers.map((node, index) => [node, servers.length === 1 ? { x: middle, y: 72, size: 50 }
      : { x: middle + [0, -88, 88][index], y: index ? 56 : 112, size: 32 }]));
    run.clients.forEach((node, index) => places.set(node, { x: middle + (index ? spread : -spread), y: hasStorage ? 160 : 206, size: 34 }));
    if (hasStorage) places.set(storage, { x: middle, y: 262, size: 4 });
    const replica = node => {
      const role = state.role(node);
      return role === "down" ? crashedServer(name(node), 32) : thing(role, disc(0, 0, 32, role === "leader" ? "solid" : "tint"),
        label(0, -8, name(node), role === "leader" ? "inside large" : "strong large"), WORDS[role] && label(0, 10, say(role), role === "leader" ? "inside" : "muted"));
    };
    const replicas = servers.map(replica);
    const shapeOf = ({ type, from, to }, body) => {
      const token = x => options.tokens && placed({ x, y: 0 }, tokenCoin(body.fence, 12)), client = run.clients.includes(from) ? from : to;
      if (type === "LockGranted") return thing(to, padlock(1.2), token(22));
      if (type === "ReadCells" || type === "WriteCells") return thing(from, pill(say(type === "ReadCells" ? "read" : "write")), token(34));
      if (type === "CellsWritten" && !body.accepted) return thing("rejected", pill(say("rejected")));
      return thing(client, disc(0, 0, 4, "solid"));
    };
    return picture(width, hasStorage ? 348 : 272, [
      linksBetween(run, time, places, [...places.keys()].flatMap(one => (run.clients.includes(one) ? run.servers : servers).filter(other => other !== one && places.has(other)
        && (servers.includes(other) ? one !== storage : run.clients.includes(one))).map(other => [one, other]))),
      label(middle, 8, say(servers.length > 1 ? "lockServers" : "lockServer"), "strong"),
      servers.map((node, index) => placed(places.get(node), servers.length > 1 ? replicas[index] : leaseServer(run, scene, node))),
      hasStorage && placed({ x: middle, y: 304 }, storageBox(run, scene, options)),
      run.clients.map(node => placed(places.get(node), lockClient(run, scene, node, 34, options.tokens))),
      messagesBetween(run, time, places, shapeOf),
    ]);
  },
};
