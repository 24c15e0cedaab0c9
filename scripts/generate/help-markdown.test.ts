import { expect, test } from "vitest";
import { formatHelpText, formatInline } from "./help-markdown.ts";

test.each([
  ["pass --to <name>, or * for all", "pass `--to` \\<name\\>, or \\* for all"],
  ["(default: $MC_PASSWORD)", "(default: `$MC_PASSWORD`)"],
  ["such as http://localhost:3100/.", "such as `http://localhost:3100/`."],
  [
    "call submit_transaction, and see mc_secrets.json",
    "call `submit_transaction`, and see mc\\_secrets.json",
  ],
  ["keeps `a <b>`", "keeps `a <b>`"],
  ["see docs/payouts.md.", "see [docs/payouts.md](../../payouts.md)."],
])("formats %j", (text, expected) => {
  expect(formatInline(text)).toBe(expected);
});

test.each([
  ["\nOne.\nTwo.\n\nThree.\n", "One.\nTwo.\n\nThree."],
  ["Examples:\n  $ a \\\n      b\n  $ c\nDone.", "# Examples\n\n```sh\na \\\n  b\nc\n```\n\nDone."],
  ["Status:\n  0  It worked.", "# Status\n\n```text\n0  It worked.\n```"],
  ["Rules:\n  - Use --yes\n    in scripts.", "# Rules\n\n- Use `--yes`\n  in scripts."],
])("keeps the structure of %j", (text, expected) => {
  expect(formatHelpText(text, (title) => `# ${title}`)).toBe(expected);
});
