// The editor of the scenario's text. It keeps text that was not run yet, until the reader discards it.
class Editor {
  constructor(play) {
    this.play = play;
    this.drafts = new Map(); // By the scenario that was edited, with the lines of the changes that the text includes.
    byId("editor").addEventListener("input", () => {
      const included = this.drafts.get(play.scenario)?.included ?? play.changes.map(({ line }) => line);
      this.drafts.set(play.scenario, { text: byId("editor").value, included });
      addEventListener("beforeunload", Editor.askBeforeLeaving);
    });
  }

  /** @param {Event} event */
  static askBeforeLeaving(event) {
    event.preventDefault();
  }

  discard(scenario) {
    this.drafts.delete(scenario);
    if (this.drafts.size === 0) removeEventListener("beforeunload", Editor.askBeforeLeaving);
  }

  show(isEditing) {
    byId("editor").hidden = byId("editing").hidden = !isEditing;
    byId("scenario").hidden = byId("reading").hidden = isEditing;
    byId(isEditing ? "editor-problem" : "top-problem").append(byId("problem")); // Errors are shown where they are made.
    if (!isEditing) return;
    byId("editor").value = this.drafts.get(this.play.scenario)?.text ?? this.play.run.scenario;
    byId("editor").focus();
  }

  async apply() {
    const { scenario } = this.play;
    const draft = this.drafts.get(scenario);
    const later = draft ? this.play.changes.filter(({ line }) => !draft.included.includes(line)) : [];
    if (await this.play.load({ ...this.play.game(), scenario: byId("editor").value, changes: later, at: undefined })) this.discard(scenario);
  }

  // Cancels the run of the text if there is one, and otherwise discards the text.
  cancel() {
    if (document.body.classList.contains("busy")) {
      this.play.engine.cancel();
      return;
    }
    this.discard(this.play.scenario);
    this.show(false);
    this.play.report("");
  }
}
