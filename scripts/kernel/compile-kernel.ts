import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { embedBinaries } from "./embed.ts";

// The compiler takes longer to load than all else, and is seldom needed.
const manifest = fileURLToPath(import.meta.resolve("assemblyscript/package.json"));
const compiler: { readonly version: string } = JSON.parse(readFileSync(manifest, "utf8"));

const FLAGS = ["--enable", "bulk-memory", "--runtime", "stub", "--noAssert", "-O3"];

/** One form of a kernel: the same sources, compiled for other engines. */
interface KernelForm {
  /** Name of the function that gives its bytes. */
  readonly name: string;
  readonly description: string;
  /** WebAssembly features that it uses and old engines lack, as the compiler names them. */
  readonly features?: string;
}

interface KernelOptions {
  /** Folder of the package, whose src/kernel is compiled. */
  readonly packageRoot: string;
  /** Path of the file to make, from the package's folder. */
  readonly target: string;
  readonly forms: readonly KernelForm[];
  /** What the compiler is told besides. */
  readonly flags?: readonly string[];
}

/**
 * Compiles src/kernel (AssemblyScript) of a package to WebAssembly and embeds it in a TypeScript file. Does nothing
 * when neither the sources, the compiler nor this file changed.
 *
 * @returns bytes of each form, or undefined where all was up to date
 */
export async function compileKernel(options: KernelOptions): Promise<readonly number[] | undefined> {
  const { packageRoot, forms } = options;
  const target = join(packageRoot, options.target);
  const hash = inputHash(options);
  if (existingHash(target) === hash) return undefined;
  const binaries: Buffer[] = [];
  for (const form of forms) binaries.push(await compile(options, form));
  mkdirSync(dirname(target), { recursive: true });
  // Through a rename, so that nobody ever reads half a file.
  const temporary = `${target}.${process.pid}`;
  writeFileSync(temporary, sourceOf(hash, forms, binaries));
  renameSync(temporary, target);
  return binaries.map(({ length }) => length);
}

function sourceOf(hash: string, forms: readonly KernelForm[], binaries: readonly Buffer[]): string {
  const functions = forms.map(
    ({ name, description }, form) =>
      `/** ${description} */\nexport const ${name} = (): Uint8Array<ArrayBuffer> => codeOf(${form});\n`,
  );
  return `// Made by scripts/build-kernel.ts; do not edit.
// input ${hash}
${embedBinaries(binaries)}
${functions.join("\n")}`;
}

/** Hash of all that decides the output. */
function inputHash({ packageRoot, forms, flags }: KernelOptions): string {
  const hash = createHash("sha256");
  hash.update(JSON.stringify([forms, flags, FLAGS, compiler.version]));
  hash.update(readFileSync(fileURLToPath(import.meta.url)));
  for (const helper of ["embed.ts", "in-order.ts"])
    hash.update(readFileSync(new URL(helper, import.meta.url)));
  const sources = join(packageRoot, "src/kernel");
  for (const name of readdirSync(sources).sort()) {
    if (!name.endsWith(".ts")) continue;
    hash.update(`\0${name}\0`);
    hash.update(readFileSync(join(sources, name)));
  }
  return hash.digest("hex");
}

function existingHash(target: string): string | undefined {
  try {
    return /^\/\/ input ([0-9a-f]{64})$/m.exec(readFileSync(target, "utf8").slice(0, 1000))?.[1];
  } catch {
    return undefined;
  }
}

async function compile({ packageRoot, flags = [] }: KernelOptions, form: KernelForm): Promise<Buffer> {
  const { default: asc } = await import("assemblyscript/asc");
  let binary: Uint8Array | undefined;
  const { error, stderr } = await asc.main(
    [
      "src/kernel/index.ts",
      "--outFile",
      "kernel.wasm",
      "--baseDir",
      packageRoot,
      ...(form.features === undefined ? [] : ["--enable", form.features]),
      ...FLAGS,
      ...flags,
    ],
    {
      writeFile(name, contents) {
        if (name === "kernel.wasm" && typeof contents !== "string") binary = contents;
      },
    },
  );
  if (error !== null || binary === undefined) {
    throw new Error(`the kernel of ${packageRoot} does not compile\n${stderr.toString()}`);
  }
  // It takes long to load, as the compiler does.
  const { withoutMarks } = await import("./in-order.ts");
  return Buffer.from(withoutMarks(binary));
}
