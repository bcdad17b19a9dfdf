// A whole run from its result alone, for the gallery: the roles and faults of the servers, the outages, and the verdict.

/** @type {View} */
const overview = {
  draw({ result }, { width }) {
    const HEIGHT = 16, servers = result.system.nodes.slice(0, 9), end = result.virtualNanos, bottom = (servers.length + 1) * HEIGHT + 4;
    const axis = new TimeAxis(10 + widthOf(say("responses")), { width, from: 0, until: end });
    const bar = (from, until, row, height, style) => box(axis.x(from), (row + 0.5) * HEIGHT - height / 2, Math.max(1.5, axis.x(until ?? end) - axis.x(from)), height, style);
    const failed = result.checks.filter(check => check.verdict === "fail");
    const verdict = failed.length > 0 ? say("violated", { checks: failed.map(check => check.name).join(", ") })
      : say(result.verdict === "pass" ? "checksHold" : "limitMissed", { count: result.checks.filter(check => !check.notExercised).length });
    return wrap("div", "", picture(width, bottom + 22, [
      axis.draw(bottom),
      servers.map((server, row) => {
        const roles = result.roles.filter(({ node }) => node === server);
        return [label(axis.left - 8, (row + 0.5) * HEIGHT, server, "end muted"), bar(0, end, row, 3, "rest"),
          roles.map(({ t, role }, index) => ["leader", "candidate"].includes(role) && thing(role, bar(t, roles[index + 1]?.t, row, 10, "solid"))),
          result.plan.filter(fault => fault.nodes.includes(server)).map(({ kind, at, until }) => ["kill", "stop"].includes(kind)
            ? thing("down", bar(at, until, row, 12, "dead")) : thing("partition", bar(at, until, row, 14, "trouble")))];
      }),
      label(axis.left - 8, bottom - 12, say("responses"), "end muted"), thing("answers", bar(0, end, servers.length, 8, "solid")),
      thing("down", result.outages.map(({ from, to }) => bar(from, to, servers.length, 10, "hollow whole"))),
      thing("violation", failed.filter(({ at }) => at !== null).map(({ at }) => stroke(axis.x(at), 0, axis.x(at), bottom, "jump"))),
    ]), make("p", verdict, { class: result.verdict === "pass" ? "sentence" : "sentence bad" }));
  },
};
