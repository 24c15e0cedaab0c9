import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { packWorker, READ_SCRIPT } from "./packed-worker.ts";

test("the starter restores a script that spans several parts", async () => {
  const script = `${Array.from({ length: 9000 }, (_, i) => `let subaddress${i}="💸\x1f;$&";`).join("")}end()`;
  const { text, starter } = packWorker(script, `(async () => new Blob([${READ_SCRIPT}]).text())();`);
  expect(text.length).toBeLessThan(script.length);
  expect(await runInNewContext(starter, { Blob, response: new Response(text) })).toBe(script);
});
