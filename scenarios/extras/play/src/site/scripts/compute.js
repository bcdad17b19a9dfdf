// The model of a figure: what the simulator answers for one position of the knobs.

/**
 * @param {FigureSpec} spec @param {Facts} variables the texts for the places in the figure's templates @param {Job} job
 * @returns {Promise<Model>}
 */
async function compute(spec, variables, job) {
  if (spec.placement) return place(JSON.parse(fill(JSON.stringify(spec.placement), variables)), job);
  if (spec.bundled) return { result: await summarize(spec.bundled, spec.bundled.match(/^seed: (\w+)/m)?.[1] ?? "1", job) };
  if (spec.board) {
    const board = [];
    for (const row of spec.board) board.push({ ...row, run: await simulate(row.scenario, fill(spec.set, variables), job) });
    return { board };
  }
  const scenario = fill(spec.scenario, variables);
  if (scenario === spec.first?.scenario) return { run: new Run(spec.first.result, spec.first.trace) };
  return spec.seeds ? trySeeds(scenario, spec, job) : { run: await simulate(scenario, "", job) };
}

/** @param {string} scenario @param {string} changes @param {Job} job */
async function simulate(scenario, changes, job) {
  const { result, trace } = await job.call("run", scenario, changes);
  if (!result.includes("\0")) throw new Error(result);
  return new Run(result, trace);
}

/** Returns the result of a run without its events. @param {string} scenario @param {string} seed @param {Job} job */
async function summarize(scenario, seed, job) {
  const { result } = await job.call("summary", scenario, seed, false);
  if (result === "invalid") await simulate(scenario, "", job); // Throws the errors.
  return JSON.parse(result);
}

/**
 * Runs the seeds from 1 on; a search ends at the first failure. The model's run is that failure, or else the first run.
 * @param {string} scenario @param {FigureSpec} spec @param {Job} job
 */
async function trySeeds(scenario, { seeds, search }, job) {
  const results = [], run = await simulate(scenario, "seed=1", job);
  while (results.length < (search && !job.searches ? 0 : seeds) && !job.isOutdated()) {
    if (search) job.progress({ results, seeds, run });
    results.push(await summarize(scenario, String(results.length + 1), job));
    if (search && results.at(-1).verdict === "fail") return { results, seeds, run: await simulate(scenario, `seed=${results.length}`, job) };
  }
  return { results, seeds, run };
}

/**
 * Places keys on the servers n1, n2 and so on. With "joins", each key also has the owner that it had before the last server came.
 * @param {Record<string, string>} placement @param {Job} job
 */
async function place({ servers: count, vnodes = "0", replicas = "1", keys: size, joins, dead = "", hot = "0" }, job) {
  const numbered = (prefix, length) => Array.from({ length: Number(length) }, (_, index) => prefix + (index + 1));
  const servers = numbered("n", count), names = numbered("key-", size);
  const ask = async some => {
    const { result } = await job.call("place", some.join(" "), Number(vnodes), Number(replicas), names.join(" "));
    return result.trimEnd().split("\n").map(text => {
      const [signed, ...owners] = text.split(" "), hash = BigInt.asUintN(64, BigInt(signed));
      return { hash, turn: Number(hash) / 2 ** 64, owners };
    });
  };
  const now = await ask(servers), before = joins ? await ask(servers.slice(0, -1)) : now;
  const keys = now.slice(0, names.length).map((key, index) => ({ ...key, before: before[index].owners[0] }));
  return { placement: { servers, keys, points: now.slice(names.length), dead: dead.split(" ").filter(Boolean), hot: Number(hot) / 100 } };
}
