import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";
import { z } from "zod";

const testsSchema = z.looseObject({ rule_files: z.tuple([z.string()]), tests: z.array(z.unknown()) });
const rulesSchema = z.object({
  groups: z.array(z.object({ rules: z.array(z.looseObject({ alert: z.string() })) })),
});

/**
 * Runs the input for `promtool test rules`, and returns its output if a test fails. Each test gets only the rules that it
 * names, because evaluating every rule for every test takes minutes.
 */
export function findRuleTestFailures(input: object): string | undefined {
  const { rule_files, tests, ...settings } = testsSchema.parse(input);
  const shipped = rulesSchema
    .parse(parse(readFileSync(rule_files[0], "utf8")))
    .groups.flatMap(({ rules }) => rules);
  using directory = mkdtempDisposableSync(join(tmpdir(), "alerts-"));
  const write = (name: string, content: object): string => {
    writeFileSync(join(directory.path, name), JSON.stringify(content));
    return join(directory.path, name);
  };
  const files = tests.map((test, index) => {
    const words = JSON.stringify(test).split(/\W+/);
    const rules = shipped.filter(({ alert }) => words.includes(alert));
    if (rules.length === 0) throw new Error(`test ${index} names no rule in ${rule_files[0]}`);
    const selected = write(`rules-${index}.json`, { groups: [{ name: "selected", rules }] });
    return write(`test-${index}.json`, { ...settings, rule_files: [selected], tests: [test] });
  });

  const { status, stdout, stderr, error } = spawnSync("promtool", ["test", "rules", ...files], {
    encoding: "utf8",
  });
  if (error !== undefined) throw new Error("cannot run promtool; install Prometheus", { cause: error });
  return status === 0 ? undefined : `${stderr}${stdout}`;
}
