// Runs the tests of the request file in its argument, and writes a report file. This is a separate process because a test can
// kill the process that it runs in.
import { readFileSync } from "node:fs";
import { relative } from "node:path";
import { stripVTControlCharacters } from "node:util";
import {
  type Reporter,
  type SerializedError,
  startVitest,
  type TestCase,
  type TestModule,
} from "vitest/node";
import { type Evidence, type Failure, tell } from "./report.ts";
import { requestSchema } from "./request.ts";

const MAX_REASON_LINES = 25;

const { report, verbose, projects, filters, testNamePattern, shard } = requestSchema.parse(
  JSON.parse(readFileSync(process.argv[2] ?? "", "utf8")),
);

function reasonOf(error: SerializedError & { readonly diff?: string }): string {
  const frame = error.stacks?.[0];
  const lines = [
    `${error.name ?? "Error"}: ${error.message}`,
    ...(error.diff === undefined ? [] : [error.diff]),
    ...(frame === undefined ? [] : [`at ${relative("", frame.file)}:${frame.line}`]),
    ...(error.cause === undefined ? [] : [`caused by ${reasonOf(error.cause)}`]),
  ];
  return stripVTControlCharacters(lines.join("\n")).split("\n").slice(0, MAX_REASON_LINES).join("\n");
}

const failed = (where: string, errors: readonly SerializedError[] = []): Failure => ({
  where,
  reason: errors.map(reasonOf).join("\n"),
});

/** Returns the note passed to `skip()`, or the name of a placeholder test such as "no Chromium found (set CHROMIUM_PATH)". */
function findSkipReason(test: TestCase): string {
  const result = test.result();
  if (result.state === "skipped" && result.note !== undefined) return result.note;
  return /^no .*\(set .+\)$/.test(test.name)
    ? test.name
    : "not applicable to this platform or setup (--verbose lists the tests)";
}

/** Returns the top-level suites that have failed or have passed in full. A filtered run proves only part of a claim. */
function listEvidence(module: TestModule): Evidence[] {
  return [...module.children.suites()].flatMap((suite) => {
    const isProven =
      suite.ok() && [...suite.children.allTests()].every((test) => test.result().state === "passed");
    return isProven || !suite.ok() ? [{ claim: suite.name, isProven }] : [];
  });
}

const reporter: Reporter = {
  onTestRunStart: (files) => tell(report, { kind: "planned", files: files.length }),
  onTestModuleStart: ({ relativeModuleId: file }) => tell(report, { kind: "begun", file }),
  onTestModuleEnd: (module) => {
    const file = module.relativeModuleId;
    // Do not report filtered-out tests as skipped. Vitest matches the pattern against names joined by spaces.
    const namePattern = new RegExp(testNamePattern);
    const tests = [...module.children.allTests()]
      .filter(({ fullName }) => namePattern.test(fullName.replaceAll(" > ", " ")))
      .map((test) => ({ test, ...test.result() }));
    const suites = [module, ...module.children.allSuites()].filter((suite) => suite.errors().length > 0);
    const { collectDuration, duration } = module.diagnostic();
    const tier = module.project.name.split(" ")[0] ?? "";
    tell(report, {
      kind: "ended",
      file,
      tier,
      evidence: tier === "upstream" ? listEvidence(module) : [],
      seconds: (collectDuration + duration) / 1000,
      passed: tests.filter(({ state }) => state === "passed").length,
      skipped: tests
        .filter(({ state }) => state === "skipped")
        .map(({ test }) => ({ file, reason: findSkipReason(test) })),
      failures: [
        ...suites.map((suite) =>
          failed(suite.type === "module" ? file : `${file} > ${suite.fullName}`, suite.errors()),
        ),
        ...tests
          .filter(({ state }) => state === "failed")
          .map(({ test, errors }) => failed(`${file} > ${test.fullName}`, errors)),
      ],
    });
  },
  onTestRunEnd: (_, strays) => {
    for (const error of strays) {
      const { VITEST_TEST_PATH: path, VITEST_TEST_NAME: name } = error;
      const where = typeof path === "string" ? relative("", path) : "unknown file";
      const test = typeof name === "string" ? ` > ${name}` : "";
      tell(report, { kind: "stray", failure: failed(`${where}${test}, outside of any test`, [error]) });
    }
  },
};

const vitest = await startVitest([...filters], {
  run: true,
  watch: false,
  project: projects,
  reporters: [verbose ? "verbose" : "minimal", reporter],
  ...(testNamePattern === "" ? {} : { testNamePattern }),
  ...(shard === undefined ? {} : { shard: `${shard.index}/${shard.count}` }),
});
await vitest.exit();
