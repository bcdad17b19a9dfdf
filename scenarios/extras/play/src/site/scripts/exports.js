// The ways out of a figure: its address, the workbench, a scenario file, and a test.

/** @param {Figure} figure @returns {HTMLElement} */
function exportsOf(figure) {
  const scenario = () => figure.spec.bundled ?? figure.model.run.scenario;
  const name = figure.spec.name.replace(/.*\//, "");
  const copy = button(say("link"), async () => {
    history.replaceState(null, "", figure.address());
    copy.textContent = say(await copyText(location.href) ? "copied" : "notCopied");
    setTimeout(() => { copy.textContent = say("link"); }, 1500);
  }, "quiet");
  if (!figure.spec.scenario && !figure.spec.bundled) return wrap("div", "exports", copy);
  return wrap("div", "exports", copy,
    button(say("open"), async () => location.assign(await toLink({ scenario: scenario(), changes: [], at: figure.moment(), hasShortNames: !figure.spec.bundled }, "play.html")), "quiet"),
    button(say("asYaml"), () => saveFile(`${name}.yaml`, scenario()), "quiet"),
    figure.spec.bundled ? "" : button(say("asTest"), () => saveFile(`${testName(name)}.java`, javaTest(name, figure.model.run)), "quiet"));
}

/** @param {string} name */
function testName(name) {
  return name.replace(/(?:^|-)(\w)/g, (_, letter) => letter.toUpperCase()) + "Test";
}

/** Returns a test for orrery-junit that makes the same run, and fails if a check does. @param {string} name @param {Run} run */
function javaTest(name, { scenario, result }) {
  // A trial without the key would get random faults.
  const keys = scenario + (/^faults:/m.test(scenario) ? "" : "faults: []\n");
  // The Javadoc is an expression, because the build removes lines that look like comments.
  return `import dev.orrery.junit.Trial;
import dev.orrery.sim.random.Seed;
import org.junit.jupiter.api.Test;

${"/** Needs dev.orrery:orrery-junit. */"}
class ${testName(name)} {
    @Test
    void allChecksHold() {
        Trial.of("${name}", Seed.parse("${result.seed}")).yaml("""
${keys.replaceAll("\\", "\\\\").replace(/^/gm, " ".repeat(12))}""").run();
    }
}
`;
}
