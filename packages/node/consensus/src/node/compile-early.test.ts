import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";

/** What V8 tells of a process that calls a function a hundred times. */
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

// The flags are no part of what Node.js promises: this tells when a new version drops one.
test("code that has run a hundred times is compiled, which it otherwise is not", () => {
  expect(compilations("")).toEqual({ isCompiled: false, complaints: "" });
  expect(compilations("compileEarly();")).toEqual({ isCompiled: true, complaints: "" });
});
