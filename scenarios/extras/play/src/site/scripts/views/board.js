// A card for each bundled scenario of the figure's board: whether a check fails in it.

/** @type {View} */
const board = {
  facts({ board: rows }) {
    const failed = rows.filter(({ run }) => run.result.verdict === "fail");
    return { anomalies: failed.length, allowed: failed.map(({ bundled }) => bundled.replace(/.*\/|-.*/g, "")).join(" ") };
  },

  draw: ({ board: rows }) => wrap("ul", "board", ...rows.map(({ title, story, run }) => {
    const happens = run.result.verdict === "fail";
    return wrap("li", happens ? "bad" : "", make("b", title), make("em", say(happens ? "happens" : "prevented")), make("span", story));
  })),
};
