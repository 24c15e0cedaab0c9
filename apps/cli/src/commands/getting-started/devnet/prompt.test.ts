import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { parsePromptLine } from "./prompt.ts";

test.for([
  ["mobilecoin account new mobilecoin", "account new mobilecoin"],
  ["$ npx --no-install mobilecoin devnet status # the nodes' state", "devnet status"],
  ["npm run mobilecoin -- activity status", "activity status"],
  ["yarn mobilecoin account list", "account list"],
  ["mobilecoind --help", "mobilecoind --help"],
  ["mobilecoin", "help"],
  ["kill-node node1", "devnet kill-node node1"],
  ["help mine", "devnet mine --help"],
  ["mobilecoin devnet stop", "exit"],
  ["", ""],
] as const)("the line %j runs %j", ([line, command]) => {
  const out = new PassThrough();
  expect(parsePromptLine(line, { terminal: { out, err: out } }).join(" ")).toBe(command);
});
