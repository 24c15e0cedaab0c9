import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { prepareSite } from "../testing/site-fixture.ts";
import { readClientSecrets, requireSameSecrets } from "./client-secrets.ts";

const A = "a1".repeat(32);
const B = "b2".repeat(32);
const C = "c3".repeat(32);

async function save(contents: string | Uint8Array) {
  const { parent, files } = await prepareSite();
  const path = join(parent, "secrets");
  writeFileSync(path, contents);
  return [path, files] as const;
}

test.for<[string, string | Uint8Array, string[]]>([
  ["one secret without a line end", A, [A]],
  ["two secrets", `${B}\n${A}\n`, [B, A]],
  ["blank lines, spaces and capitals", `\n ${A.toUpperCase()}\t\n\n${B} \n\n`, [A, B]],
  ["a secret that was added twice", `${A}\n${B}\n${B.toUpperCase()}`, [A, B]],
  ["a Windows file", `\ufeff${A}\r\n${B}\r\n`, [A, B]],
  ["carriage returns alone", `${A}\r${B}\r`, [A, B]],
  ["UTF-16", Buffer.from(`\ufeff${A}\r\n${B}\r\n`, "utf16le"), [A, B]],
])("reads %s", async ([, contents, secrets]) => {
  expect(readClientSecrets(...(await save(contents)))).toEqual(secrets);
});

test.for([
  [" \n", /secrets is empty/],
  [`${A}\n${B}\n${C}\n`, /secrets has 3; remove/],
  [`${A}\r\n\r\n${B.slice(1)}`, /line 3 of .* has 63 digits/],
  [`${A}${B}\n`, /one per line, but line 1 of .* has 128 digits/],
  [`${A}\n${B.slice(1)}g`, /line 2 of .* not a hex digit/],
  [`${A} ${B}`, /line 1 of .* not a hex digit/],
] as const)("explains mistake %# without quoting a secret", async ([contents, expected]) => {
  const file = await save(contents);
  const reading = Promise.resolve().then(() => readClientSecrets(...file));
  await expect(reading).rejects.toMatchObject({
    setting: "clientSecretFile",
    message: expect.stringMatching(expected),
  });
  expect(await reading.catch(String)).not.toMatch(/a1a1a1|b2b2b2|c3c3c3/);
});

test("a repeated init needs the host's secrets, in any order", async () => {
  const both = await save(`${B}\n${A}`);
  requireSameSecrets(...both, [A, B]);
  requireSameSecrets(...both, [B, A]);
  for (const own of [undefined, [A], [A, C]] as const)
    expect(() => requireSameSecrets(...both, own)).toThrow("init never changes");
  const one = await save(A);
  expect(() => requireSameSecrets(...one, [A, B])).toThrow("init never changes");
});
