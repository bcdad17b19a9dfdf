// The editor of the scenario's text. It keeps text that was not run yet, until the reader discards it.
class Editor {
  constructor(play) {
    this.play = play;
    this.drafts = new Map(); // By the scenario that was edited.
    byId("editor").addEventListener("input", () => this.drafts.set(play.run.scenario, byId("editor").value));
  }

  show(isEditing) {
    byId("editor").hidden = byId("editing").hidden = !isEditing;
    byId("scenario").hidden = byId("reading").hidden = isEditing;
    byId(isEditing ? "editor-problem" : "top-problem").append(byId("problem")); // Errors are shown where they are made.
    if (!isEditing) return;
    const { scenario } = this.play.run;
    byId("editor").value = this.drafts.get(scenario) ?? scenario;
    byId("editor").focus();
  }

  async apply() {
    const { scenario } = this.play.run;
    if (await this.play.load({ ...this.play.game(), scenario: byId("editor").value, changes: [], at: undefined })) this.drafts.delete(scenario);
  }

  // Cancels the run of the text if there is one, and otherwise discards the text.
  cancel() {
    if (document.body.classList.contains("busy")) {
      this.play.engine.cancel();
      return;
    }
    this.drafts.delete(this.play.run.scenario);
    this.show(false);
    this.play.report("");
  }
}
