import { execFileSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

test("V8 does not optimize the database, but still optimizes the curve code", () => {
  const directory = mkdtempSync(join(tmpdir(), "devnet-database-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const script = `
    import { openDatabase } from "${new URL("./start-fog.ts", import.meta.url)}";
    import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
    const database = await openDatabase(${JSON.stringify(directory)});
    for (let i = 0; i < 50; i++) await database.reports();
    await database[Symbol.asyncDispose]();
    %GlobalPrint("CURVE");
    const account = AccountKey.fromMnemonic(generateMnemonic());
    for (let i = 0n; i < 200n; i++) account.subaddress(i);`;
  const flags = ["--allow-natives-syntax", "--trace-wasm-compilation-times", "--wasm-sync-tier-up"];
  // V8 does not repeat a write to a full pipe, so the trace goes to a file.
  const path = join(directory, "trace");
  const file = openSync(path, "a");
  onTestFinished(() => closeSync(file));
  execFileSync(process.execPath, [...flags, "--input-type=module", "--eval", script], {
    cwd: import.meta.dirname,
    stdio: ["ignore", file, "pipe"],
  });
  const trace = readFileSync(path, "utf8");

  // PostgreSQL is the only module with a function whose index is this high.
  const postgres = /(\w+)#3000 using Liftoff/.exec(trace)?.[1];
  expect(postgres).toBeDefined();
  expect(trace.match(new RegExp(`${postgres}#\\d+ using TurboFan`))?.[0]).toBeUndefined();
  expect(/CURVE.*using TurboFan/s.test(trace)).toBe(true);
});
