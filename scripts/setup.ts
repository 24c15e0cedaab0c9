/**
 * Builds the generated files that are not committed: kernels, protobuf code, the embedded database template and the web
 * apps. Each step is skipped if it is up to date.
 */
const steps = [
  { name: "curve kernel", make: () => import("../packages/base/curve/scripts/build-kernel.ts") },
  { name: "oblivious map's kernel", make: () => import("../packages/fog/oblivious/scripts/build-kernel.ts") },
  { name: "protobuf code", make: () => import("../packages/base/wire/scripts/generate.ts") },
  { name: "recovery database", make: () => import("../packages/fog/recovery/scripts/build-database.ts") },
  { name: "web apps", make: () => import("./apps/make-pages.ts") },
];

for (const { name, make } of steps) {
  try {
    await make();
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    process.stderr.write(`setup: failed to build the ${name}: ${reason}\n`);
    process.exit(1);
  }
}
