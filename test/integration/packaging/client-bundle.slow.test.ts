import { spawnSync } from "node:child_process";
import { build } from "esbuild";
import { expect, test } from "vitest";

// Which modules esbuild initializes depends on the names that an app uses, so importing everything would hide a fault.
test.for(["openWallet, parseNetwork, generateMnemonic", "openWallet, browserKeyStore", "formatAmount"])(
  "a single-file bundle that uses only %s loads",
  async (names) => {
    const contents = `import { ${names} } from "@mobilecoin-ts/client";
    console.log([${names}].every((value) => typeof value === "function"));`;
    const { outputFiles } = await build({
      stdin: { contents, resolveDir: import.meta.dirname },
      bundle: true,
      format: "esm",
      write: false,
    });
    const input = outputFiles[0]?.text ?? "";
    const { stdout, stderr } = spawnSync(process.execPath, ["--input-type=module"], {
      input,
      encoding: "utf8",
    });
    expect({ stdout, stderr }).toEqual({ stdout: "true\n", stderr: "" });
  },
);
