import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseTokensConfig, validateBlockchainConfig } from "@mobilecoin-ts/consensus";
import { type BlockVersion, blockVersion } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, expect, test } from "vitest";
import { readTokens, settleTokens } from "./tokens-file.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "tokens-file-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

const file = () => join(directory, "tokens.json");
const settled = (before: number, now: number) => {
  settleTokens(directory, blockVersion(before), blockVersion(now));
  const tokens = readTokens(directory);
  // Read the file as another node would.
  validateBlockchainConfig({ ...tokens, blockVersion: blockVersion(now) as BlockVersion });
  return [...tokens.fees].map(([tokenId, fee]) => `${tokenId}: ${fee}`);
};
const MOB = "0: 400000000";
const ALL = [MOB, "1: 1024", "2: 1024"];

test("tokens.json lists the tokens that the block version supports, and keeps the same governors", () => {
  expect(settled(4, 4)).toEqual(ALL);
  const { governors } = readTokens(directory);
  // Earlier versions created networks with old block versions this way.
  expect(settled(1, 1)).toEqual([MOB]);
  expect(settled(1, 3)).toEqual(ALL);
  expect(readTokens(directory).governors).toEqual(governors);
});

test("keeps tokens that the user added", () => {
  expect(settled(0, 0)).toEqual([MOB]);
  writeFileSync(file(), '\uFEFF{"tokens":[{"token_id":0,"minimum_fee":128,"allow_any_fee":true}]}');
  expect(settled(0, 1)).toEqual(["0: 128"]);
  expect(settled(1, 2)).toEqual(["0: 128", "1: 1024", "2: 1024"]);
  writeFileSync(file(), '{"tokens":[{"token_id":0,"minimum_fees":800000000}]}');
  const warnings: string[] = [];
  readTokens(directory, (warning) => warnings.push(warning));
  expect(warnings).toEqual([expect.stringContaining(`${file()}, line 1`)]);
  const customTokens = '{"tokens":[{"token_id":0},{"token_id":7,"minimum_fee":1024}]}';
  writeFileSync(file(), customTokens);
  expect(settled(2, 4)).toEqual([MOB, "7: 1024"]);
  expect(() => settled(1, 1)).toThrow(`${file()} lists token 7, but blocks of version 1 support only MOB`);
  expect(parseTokensConfig(readFileSync(file(), "utf8")).fees.size).toBe(2);
  expect(readFileSync(file(), "utf8")).toBe(customTokens);
});
