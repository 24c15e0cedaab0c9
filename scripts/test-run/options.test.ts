import { expect, test } from "vitest";
import { parseOptions, UsageError } from "./options.ts";

test.each([
  ["--changd", "", "Unknown option"],
  ["static sdk", "", "take no FILE"],
  ["--changed static -t pays", "", "take no FILE or -t"],
  ["--watch static", "", "--watch cannot be combined with the static tier"],
  ["--watch --strict", "", "--watch cannot be combined with --strict"],
  ["--slowest --changed", "", "--slowest cannot be combined with --changed"],
  ["unit --skip-offline", "", "--skip-offline needs the upstream tier"],
  ["upstream --skip-offline --strict", "", "--skip-offline cannot be combined with --strict"],
  ["--changed", "1/2", "cannot be combined with --changed"],
  ["sdk", "1/2", "cannot be combined with a FILE"],
  ["unit", "3/2", "expected INDEX/COUNT"],
  ["unit", "0/2", "expected INDEX/COUNT"],
  ["unit", "2", "expected INDEX/COUNT"],
])("rejects %j with the shard %j", (args, shard, message) => {
  const parse = () => parseOptions(args.split(" "), shard);
  expect(parse).toThrow(UsageError);
  expect(parse).toThrow(message);
});
