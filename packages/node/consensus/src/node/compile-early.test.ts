import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";

/** Returns V8's output for a process that calls a function 100 times. */
function compilations(before: string): { readonly isCompiled: boolean; readonly complaints: string } {
  const program = `
    import { compileEarly } from "${new URL("./compile-early.ts", import.meta.url)}";
    ${before}
    function onceABlock(index) { return { next: index + 1 }; }
    for (let index = 0; index < 100; index++) onceABlock(index);`;
  const flags = ["--trace-opt", "--no-concurrent-recompilation", "--input-type=module"];
  const { stdout, stderr } = spawnSync(process.execPath, [...flags, "--eval", program], { encoding: "utf8" });
  return { isCompiled: /onceABlock.*MAGLEV/.test(stdout), complaints: stderr };
}

// Node.js does not guarantee these flags, so this test detects when a new version removes one.
test("compiles a function after 100 calls only if the flags are set", () => {
  expect(compilations("")).toEqual({ isCompiled: false, complaints: "" });
  expect(compilations("compileEarly();")).toEqual({ isCompiled: true, complaints: "" });
});
