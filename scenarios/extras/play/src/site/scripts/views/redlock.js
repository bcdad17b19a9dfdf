// The five servers of Redlock as clocks, between two clients. The wedge on a clock reaches from its hand to the end of the lease that the server has granted.
const NANOS_PER_TURN = 12e9;

/** Returns the clock that a server measures leases with. A jump is spread over a moment, so that the hand visibly turns. @param {Run} run @param {string} server @param {number} time */
function leaseClock(run, server, time) {
  const jumps = run.scenario.includes("expiry-clock: monotonic") ? [] : run.faults.filter(({ kind, nodes, at }) => kind === "clock-jump" && nodes.includes(server) && at <= time);
  return time + sumOf(jumps.map(({ at, what }) => {
    const [, amount, unit] = what.match(/by ([\d.]+)(m?s)/);
    return amount * (unit === "s" ? 1e9 : 1e6) * Math.min(1, (time - at) / run.latency);
  }));
}

/** Returns the client that has a valid lease from a server, and the lease's end on the server's clock. @param {Run} run @param {string} server @param {number} time */
function leaseAt(run, server, time) {
  const state = run.after(run.countAt(time)), end = state.value(server, "expiresAt") ?? 0;
  return end > leaseClock(run, server, time) ? { client: state.value(server, "key").split(":")[0], end } : null;
}

/** @type {View} */
const redlock = {
  facts: ({ run }) => lockFacts(run),

  story({ run }, name) {
    const overlaps = overlapsOf(run, "holder");
    const grants = notesOf(run, "lock-acquired").map(({ n, t }) => {
      const servers = listOf(run.servers.filter(server => leaseAt(run, server, t)?.client === n), name), isShared = overlaps.some(({ from }) => from === t);
      return beat(t, isShared ? "second-majority" : "majority", { client: name(n), servers }, isShared);
    });
    const jumps = run.faults.filter(({ kind }) => kind === "clock-jump").map(({ nodes: [server], at }) => {
      const after = at + run.latency, outcome = leaseClock(run, server, after) === after ? "ignored" : leaseAt(run, server, after) ? "shortens" : "expires";
      return beat(at, "jump-" + outcome, { server: name(server) });
    });
    return [beat(0, "ask"), ...grants, ...jumps];
  },

  draw({ run }, scene) {
    const { width, time, name } = scene, middle = width / 2, side = Math.min(170, middle - 46), servers = run.servers.slice(0, -1);
    const places = new Map(servers.map((node, index) => [node, index === 2 ? { x: middle, y: 188, size: 52 }
      : { x: middle + (index % 3 ? side : -side), y: index < 2 ? 70 : 306, size: 42 }]));
    run.clients.forEach((node, index) => places.set(node, { x: middle, y: index ? 318 : 48, size: 27 }));
    const dial = (server, { size }) => {
      const lease = leaseAt(run, server, time), now = leaseClock(run, server, time), turn = now / NANOS_PER_TURN;
      const ray = (at, from, to, style) => stroke(from * Math.sin(2 * Math.PI * at), -from * Math.cos(2 * Math.PI * at), to * Math.sin(2 * Math.PI * at), -to * Math.cos(2 * Math.PI * at), style);
      return thing(lease?.client ?? "clock", disc(0, 0, size, lease ? "hollow whole" : "panel"),
        lease && element("path", { d: `${arc(size - 2, turn, lease.end / NANOS_PER_TURN)}L0 0Z`, class: "wedge" }),
        Array.from({ length: 12 }, (_, second) => ray(second / 12, size - 6, size - 1, "link")),
        now > time && thing("clock-jump", element("path", { d: arc(size + 6, time / NANOS_PER_TURN, turn), class: "countdown" })),
        ray(turn, 0, size - 8, "hand"), lease && label(-size / 2.2, 0, name(lease.client), "own large"),
        label(size > 50 ? -size - 8 : 0, size > 50 ? 0 : size + 12, `${name(server)} · ${say("seconds", { value: (now / 1e9).toFixed(1) })}`, size > 50 ? "end strong" : "strong"));
    };
    return picture(width, 374, [
      linksBetween(run, time, places, run.clients.flatMap(client => servers.map(server => [client, server]))),
      servers.map(server => placed(places.get(server), dial(server, places.get(server)))),
      run.clients.map(client => placed(places.get(client), lockClient(run, scene, client, 27))),
      messagesBetween(run, time, places, ({ from, to, fates }) => !fates[0].lost && thing(run.clients.includes(from) ? from : to, disc(0, 0, 4, "solid"))),
    ]);
  },
};
