// Claims: what the text says about a figure. "when" has positions of the knobs, "then" the facts of the runs with each of them.

/**
 * Returns whether a value meets a condition: a value, a list of values, a range such as "1..3", or a comparison such as "> 0".
 * @param {string | number} value @param {Condition} condition
 */
function meets(value, condition) {
  if (Array.isArray(condition)) return condition.includes(value);
  const [, least, most] = String(condition).match(/^([\d.]+?)\.\.([\d.]+)$/) ?? [];
  if (least) return Number(value) >= Number(least) && Number(value) <= Number(most);
  const [, sign, limit] = String(condition).match(/^([<>]) ([\d.]+)$/) ?? [];
  if (sign) return sign === "<" ? Number(value) < Number(limit) : Number(value) > Number(limit);
  return value === condition;
}

/** @param {Facts} facts @param {Conditions} conditions */
function meetsAll(facts, conditions = {}) {
  return Object.entries(conditions).every(([name, condition]) => meets(lookUp(facts, name), condition));
}

/**
 * Returns all positions of the knobs that a claim is about. Knobs that it does not name have their first position.
 * @param {Claim} claim @param {KnobSpec[]} knobs @returns {Facts[]}
 */
function settingsOf({ when = {} }, knobs) {
  const start = startOf(knobs);
  return Object.entries(when).reduce((settings, [name, condition]) => {
    lookUp(start, name);
    const positions = positionsOf(knobs.find(knob => knob.name === name)).filter(position => meets(position, condition));
    return settings.flatMap(setting => positions.map(position => ({ ...setting, [name]: position })));
  }, [start]);
}
