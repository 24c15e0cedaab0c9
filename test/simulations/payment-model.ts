/**
 * The exhaustive check of the payment state machine. See `payment-model/check-scenario.ts`.
 *
 * - `npm run -s simulate -- payment-model [SCENARIO...]` explores these scenarios, or all of them.
 * - `npm run -s simulate -- payment-model --mutations [NAME...]` plants bugs and checks that a small scenario finds each one.
 */
import { checkMutations } from "./mutations/check-mutations.ts";
import { checkScenario } from "./payment-model/check-scenario.ts";
import { MUTATIONS } from "./payment-model/mutations.ts";
import { LARGE_SCENARIOS, SMALL_SCENARIOS } from "./payment-model/scenarios.ts";

const args = process.argv.slice(2);
const scenarios = [...SMALL_SCENARIOS, ...LARGE_SCENARIOS];
const names = scenarios.map(({ name }) => name);

if (args[0] === "--mutations") {
  const worker = new URL("./payment-model/worker.ts", import.meta.url);
  await checkMutations(
    { command: "payment-model", worker, mutations: MUTATIONS, maxSeeds: SMALL_SCENARIOS.length },
    args.slice(1),
  );
} else if (args.some((arg) => !names.includes(arg))) {
  console.error("usage: npm run -s simulate -- payment-model [SCENARIO... | --mutations [NAME...]]");
  console.error(`scenarios: ${names.join(", ")}`);
  process.exitCode = args.includes("--help") ? 0 : 2;
} else {
  for (const scenario of scenarios.filter(({ name }) => args.length === 0 || args.includes(name))) {
    const start = process.cpuUsage();
    const { states, transitions, violations, unreached } = await checkScenario(scenario);
    const { user, system } = process.cpuUsage(start);
    const seconds = ((user + system) / 1e6).toFixed(1);
    console.log(
      `${scenario.name.padEnd(26)} ${states} states, ${transitions} transitions, ${seconds} s of CPU time`,
    );
    for (const { property, message } of violations) console.log(`FAILED ${property}: ${message}`);
    for (const text of unreached) console.log(`FAILED: no step logged "${text}"`);
    if (violations.length + unreached.length > 0) process.exitCode = 1;
  }
}
