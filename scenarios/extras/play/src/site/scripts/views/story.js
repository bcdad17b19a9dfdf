// The sentences that narrate a run. Their templates are the words that start with "story-".

/** @param {number} at @param {string} key @param {Facts} values @returns {Beat} */
function beat(at, key, values = {}, bad = false) {
  return { at, text: say("story-" + key, values), bad };
}

/** Returns names as a list in the page's language. @param {string[]} nodes @param {Scene["name"]} name */
function listOf(nodes, name) {
  return nodes.toSorted().map(name).join(say("comma"));
}

/** Returns the notes of a kind that nodes have recorded. @param {Run} run @param {string} kind */
function notesOf(run, kind) {
  return run.events.filter(({ k, event }) => k === "note" && event === kind);
}

/** Returns the start and the end of each fault that has words, and the first violation. @param {Run} run @param {Scene["name"]} name @returns {Beat[]} */
function faultStory(run, name) {
  const beats = run.faults.filter(({ at }) => at > 0).flatMap(({ kind, nodes, at, until }) => {
    const values = { nodes: listOf(nodes, name) }, start = nodes.length > 1 && WORDS[`story-${kind}-many`] ? `${kind}-many` : kind;
    return [WORDS["story-" + start] && beat(at, start, values), until && WORDS[`story-${kind}-ends`] && beat(until, `${kind}-ends`, values)];
  });
  const broken = run.result.checks.find(({ name: check, verdict }) => verdict === "fail" && WORDS["story-" + check]);
  return [...beats, broken && beat(broken.at ?? run.end, broken.name, {}, true)].filter(Boolean);
}
