/**
 * Readers copy examples, and a key that is not from `createIdempotencyKey` makes a payment stand out in the ledger. An
 * example that writes its own key must therefore give a reason: a sentence with "key" and then "because", in a comment
 * or in the paragraph just before or after the code. See "Choose a key" in docs/sdk/send.md.
 */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PAGES, root } from "../../.vitepress/pages.ts";

const LITERAL_KEY = /idempotency_?key["']?\s*[:=]\s*["'`].*|--idempotency-key[ =]["']?\w.*/i;
const REASON = /\bkeys?\b[^.]*\bbecause\b/i;
/** Requests that name the key of an earlier payment, or create an invoice, which sends no transaction. */
const PAYS_NOTHING = /cancel_transaction|mobilecoin cancel|create_invoice|\binvoices\b/;
const SENDS = /\.(?:pay|prepare\w*|sweep|review)\(|(?:withdrawals|gifts)\.create|build_|mobilecoin send/;

/** Returns the first literal key of each fenced example that pays with one and gives no reason. */
function findUnexplainedKeys(markdown: string): string[] {
  // Splitting at the fences leaves prose at even positions, and code at odd ones.
  const parts = markdown.split(/^ *```/m);
  return parts.flatMap((code, index) => {
    const literal = index % 2 === 1 ? LITERAL_KEY.exec(code)?.[0] : undefined;
    const isResponse = code.startsWith("json") && !code.includes('"method"');
    if (!literal || isResponse) return [];
    if (PAYS_NOTHING.test(code) && !SENDS.test(code)) return [];

    const before = parts[index - 1]?.trim().split("\n\n").at(-1) ?? "";
    const after = parts[index + 1]?.trim().split("\n\n")[0] ?? "";
    const comments = code.match(/(?:^|\s)(?:\/\/|#) .*/g) ?? [];
    const texts = [before, after, ...comments].map((text) => text.replaceAll(/\]\([^)]*\)/g, ""));
    return texts.some((text) => REASON.test(text)) ? [] : [literal];
  });
}

const read = (path: string) => readFileSync(join(root, path), "utf8");
const fence = (code: string) => `\`\`\`ts\n${code}\n\`\`\`\n`;

test.each([
  'await wallet.pay(payee, { idempotencyKey: "order-42" });',
  'const idempotencyKey = "order-42";',
  // biome-ignore lint/suspicious/noTemplateCurlyInString: The string is an example's source code.
  "await room.review({ to, idempotencyKey: `gift ${user}` });",
  'rpc build_and_submit_transaction \'{ "idempotency_key": "refund-1" }\'',
  "mobilecoin send --idempotency-key invoice-1042",
])("the check reports %s unless it has a reason", (code) => {
  const reason = "The key is derived, because two devices must agree on it.";
  expect(findUnexplainedKeys(fence(code))).toHaveLength(1);
  expect(findUnexplainedKeys(`${reason}\n\nAnother topic.\n\n${fence(code)}`)).toHaveLength(1);
  expect(findUnexplainedKeys(`${reason}\n\n${fence(code)}`)).toEqual([]);
  expect(findUnexplainedKeys(fence(`// ${reason}\n${code}`))).toEqual([]);
});

test("no guide's example pays with a literal key without saying why", () => {
  // The API reference is generated from the doc comments, which the next test checks.
  const pages = PAGES.filter((page) => !page.startsWith("docs/reference/sdk/"));
  expect(pages.flatMap((page) => findUnexplainedKeys(read(page)).map((key) => `${page}: ${key}`))).toEqual(
    [],
  );
});

test("no doc comment's example pays with a literal key without saying why", () => {
  const sources = globSync("packages/{wallet/*,protocol/account,devnet}/src/**/*.ts", {
    cwd: root,
    exclude: ["**/*.test.ts"],
  });
  const examples = sources.flatMap((path) => {
    const text = read(path).replace(/^ *\* ?/gm, "");
    return (text.match(/(?<=@example\n)```[\s\S]*?```/g) ?? []).map((example) => ({ path, example }));
  });
  expect(examples.length).toBeGreaterThan(0);
  expect(
    examples.flatMap(({ path, example }) => findUnexplainedKeys(example).map((key) => `${path}: ${key}`)),
  ).toEqual([]);
});
