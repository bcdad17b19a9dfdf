// The calls of all figures, for the one worker. The newest call is first, and those of figures out of sight wait.
class Queue {
  /** @param {Engine} engine */
  constructor(engine) {
    this.engine = engine;
    /** @type {{figure: {isWanted: boolean}, begin: () => Promise<void>}[]} */
    this.waiting = [];
    this.isBusy = false;
  }

  /** @param {{isWanted: boolean}} figure @param {string} method @returns {Promise<{result: string, trace: string}>} */
  call(figure, method, ...parameters) {
    return new Promise((resolve, reject) => {
      this.waiting.push({ figure, begin: () => this.engine.call(method, ...parameters).then(resolve, reject) });
      this.serve();
    });
  }

  async serve() {
    if (this.isBusy) return;
    const index = this.waiting.findLastIndex(({ figure }) => figure.isWanted);
    if (index < 0) return;
    this.isBusy = true;
    await this.waiting.splice(index, 1)[0].begin();
    this.isBusy = false;
    this.serve();
  }
}
