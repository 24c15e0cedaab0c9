import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { createDevnet } from "@mobilecoin-ts/devnet/testing";
import { beforeAll, describe, expect, test } from "vitest";
import { createScratchDirectory } from "../../../scripts/release/scratch-directory.ts";
import {
  listPrograms,
  readCodeBlocks,
  runPrograms,
  TUTORIAL,
  TUTORIAL_INSERTION_POINT,
} from "../../testkit/docs/programs.ts";
import { pointAtDevnet } from "../../testkit/package/quick-start.ts";

describe("documentation examples", () => {
  const programs = listPrograms();
  let failures: ReadonlyMap<string, string>;

  beforeAll(async () => {
    await using devnet = await createDevnet();
    failures = await runPrograms(programs, devnet.url);
  });

  test.each(programs)("$name runs, and prints what its comments show", ({ name }) => {
    expect(failures.get(name)).toBeUndefined();
  });
});

describe("the tutorial", () => {
  const ADDRESS = /(?<=address: )\w{20}(?=\.\.\.)/;

  test("prints the output on the page after each step, and pays each order once", async () => {
    const [start = "", ...additions] = readCodeBlocks(TUTORIAL);
    expect(start).toContain(TUTORIAL_INSERTION_POINT);
    expect(additions).toHaveLength(3);

    await using devnet = await createDevnet();
    using scratch = createScratchDirectory(join(import.meta.dirname, "../../.."));
    const cwd = scratch.path;

    /** Runs step 1 and the next `count` examples in a new process, with the files that earlier runs have left. */
    async function runWith(count: number): Promise<string> {
      const program = start.replace(TUTORIAL_INSERTION_POINT, () => additions.slice(0, count).join("\n"));
      writeFileSync(join(cwd, "wallet.mts"), pointAtDevnet(program, devnet.url));
      const { stdout } = await promisify(execFile)(process.execPath, ["wallet.mts"], {
        cwd,
        timeout: 90_000,
      });
      return stdout;
    }

    // The address is random, but every run must print the one from the first run.
    const firstRun = await runWith(0);
    const address = ADDRESS.exec(firstRun)?.[0] ?? "";
    const shown = readCodeBlocks(TUTORIAL, "text").map((output) => output.replace(ADDRESS, address));
    const [created, reopened, sent, received = "", failed] = shown;
    expect(firstRun).toBe(created);
    expect(await runWith(0)).toBe(reopened);
    expect(await runWith(1)).toBe(sent);
    expect(await runWith(2)).toBe(received);

    // This run repeats both orders, and must find the same balance and history.
    expect(await runWith(3)).toBe(received.replace("Created order-2.json\n", "") + failed);
  });
});
