/** Extracts the blocks and the expected balances from the literals in the reference's Fog conformance script. */
import { z } from "zod";
import { readUpstreamText } from "./files.ts";

/** Identifies an earlier credit by its block index and its position in that block. */
interface Spend {
  readonly block: number;
  readonly position: number;
}

interface ScenarioBlock {
  readonly index: number;
  readonly credits: readonly { readonly account: number; readonly amount: number }[];
  readonly spends: readonly Spend[];
  /** Each account's balance after this block. */
  readonly balances: readonly bigint[];
}

const creditsSchema = z.array(z.strictObject({ account: z.int(), amount: z.int() })).min(1);

/** One row per account: its balance by block count, and the block counts that a client may end at. */
const checkSchema = z.array(z.tuple([z.record(z.string(), z.int()), z.array(z.int())])).min(1);

/** Parses a Python literal that consists of lists, dictionaries and integers. */
function parseLiteral<Value>(literal: string, schema: z.ZodType<Value>): Value {
  const json = literal.replace(/'?(\w+)'?:/g, '"$1":').replace(/,\s*\]/g, "]");
  return schema.parse(JSON.parse(json));
}

/** Returns the right-hand side of an assignment, which may be a list that spans several lines. */
function findAssignment(script: string, name: string): string {
  const value = new RegExp(`^ +${name} = (\\[\\n[^\\]]*\\]|[^#\\n]+)`, "m").exec(script)?.[1];
  if (value === undefined) throw new Error(`the script does not assign ${name}`);
  return value.trim();
}

/** Parses one term of a sum of key image lists. Throws if it has an unknown form. */
function parseSpends(term: string, earlier: readonly ScenarioBlock[]): Spend[] {
  // The first block has a placeholder key image, which spends nothing.
  if (term === "['0' * 64]") return [];

  const whole = /^block(\d+)_key_images$/.exec(term);
  if (whole !== null) {
    const block = Number(whole[1]);
    return earlier[block - 1]!.credits.map((_, position) => ({ block, position }));
  }

  const selected = /^\[block(\d+)_key_images\[x\] for x in (\[.*\])\]$/.exec(term);
  if (selected !== null) {
    const block = Number(selected[1]);
    return parseLiteral(selected[2]!, z.array(z.int())).map((position) => ({ block, position }));
  }

  return term
    .slice(1, -1)
    .split(", ")
    .map((item) => {
      const single = /^block(\d+)_key_images\[(\d+)\]$/.exec(item);
      if (single === null) throw new Error(`cannot parse the key images ${term}`);
      return { block: Number(single[1]), position: Number(single[2]) };
    });
}

/** Returns each account's balance at a block count. Throws unless all of the script's checks agree on one value. */
function findBalances(checks: readonly z.infer<typeof checkSchema>[], blockCount: number): bigint[] {
  return checks[0]!.map((_, account) => {
    const stated = new Set(checks.flatMap((rows) => rows[account]?.[0][blockCount] ?? []));
    const [balance] = stated;
    if (balance === undefined || stated.size > 1) {
      throw new Error(
        `expected one balance for account ${account} at block count ${blockCount}, got ${stated.size}`,
      );
    }
    return BigInt(balance);
  });
}

/** Returns the scenario's blocks in order, starting with block 1. Throws if the script has no blocks or checks. */
export function readBalanceScenario(): ScenarioBlock[] {
  const script = readUpstreamText("mobilecoin", "tools/fog-local-network/fog_conformance_tests.py");
  const checks = [...script.matchAll(/\.balance_check\("\w+", (\[.*?\])\)/gs)].map(([, literal]) =>
    parseLiteral(literal!, checkSchema),
  );
  const count = [...script.matchAll(/^ +credits\d+ = /gm)].length;
  if (checks.length === 0 || count === 0) throw new Error("the script has no blocks or no balance checks");

  const blocks: ScenarioBlock[] = [];
  for (let index = 1; index <= count; index++) {
    blocks.push({
      index,
      credits: parseLiteral(findAssignment(script, `credits${index}`), creditsSchema),
      spends: findAssignment(script, `key_images${index}`)
        .split(" + ")
        .flatMap((term) => parseSpends(term, blocks)),
      balances: findBalances(checks, index + 1),
    });
  }
  return blocks;
}
