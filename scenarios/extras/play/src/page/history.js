// Each version of the game is an entry in the browser's history, so Back undoes a change, and the address survives a reload.
class GameHistory {
  /** @param {(game: any) => unknown} restore shows the game of an entry */
  constructor(restore) {
    // An entry without a state is another link that was put into the address.
    addEventListener("popstate", ({ state }) => state ? restore(state.game) : location.reload());
  }

  // Adds an entry, unless the current entry has this version.
  async keep(game) {
    const address = await toLink(game);
    const { game: last, depth = 0 } = history.state ?? {};
    const isNew = last && (last.scenario !== game.scenario || linesOf(last.changes) !== linesOf(game.changes));
    if (isNew) history.pushState({ game, depth: depth + 1 }, "", address);
    else history.replaceState({ game, depth }, "", address);
    byId("undo").disabled = history.state.depth === 0;
  }

  undo() {
    if (!byId("undo").disabled) history.back();
  }
}
