/** Rewrites modules as they load, so that they report the operands that select an address or a branch. */
import { registerHooks } from "node:module";
import { type ESTree, parseSync, Visitor } from "rolldown/utils";

const MAX_SITES = 2 ** 17;

/** Large packages that are imported but never handle a secret. Skipping them shortens the start-up. */
const SKIPPED =
  /\/(@bufbuild\/.*\/(wkt|reflect|codegenv2)|@connectrpc|@noble\/curves|@scure|smol-toml|base\/documents|node\/service|protocol\/account)\//;
const instrumented = new Set<string>();

/** Throws if a module that ran during a trace has no probes. */
export function requireProbes(url: string): void {
  if (instrumented.has(url)) return;
  throw new Error(
    `${url} ran during a trace without probes; it must be an ES module that SKIPPED does not match`,
  );
}

/** The location of each probe, and a hash of the values that it saw and of their positions in the trace. */
const sites: { readonly url: string; readonly source: string; readonly start: number }[] = [];
const hashes = new Int32Array(MAX_SITES);
let position = 0;

/** Reading a string must not call the recorded built-in function. */
const { charCodeAt } = String.prototype;
const { imul } = Math;

function probeValue<Value>(site: number, value: Value): Value {
  let word = 0;
  if (typeof value === "number") word = value;
  else if (typeof value === "boolean") word = +value;
  else if (typeof value === "string" || typeof value === "bigint") {
    const text = `${value}`;
    for (let i = 0; i < text.length; i++) word = imul(word, 31) ^ charCodeAt.call(text, i);
  }
  const hash = imul(hashes[site]! ^ word, 0x2c1b3c6d);
  hashes[site] = hash ^ (hash >>> 15) ^ ++position;
  return value;
}

function probeCondition<Value>(site: number, value: Value): Value {
  probeValue(site, value ? 1 : 0);
  return value;
}

function addProbes(url: string, source: string): string {
  const { program, errors } = parseSync(url, source);
  if (errors.length > 0) throw new Error(`cannot instrument ${url}: ${errors[0]?.message}`);
  const insertions: [offset: number, text: string][] = [];
  const wrap = (probe: string, node: ESTree.Node | null) => {
    if (node === null || node.type === "PrivateIdentifier") return;
    if (sites.length === MAX_SITES) throw new Error("too many probes; increase MAX_SITES");
    insertions.push([node.start, ` ${probe}(${sites.length},(`], [node.end, "))"]);
    sites.push({ url, source, start: node.start });
  };
  const value = (node: ESTree.Node) => node.type !== "Literal" && wrap("probeValue", node);
  const branch = ({ test }: { test: ESTree.Node | null }) => wrap("probeCondition", test);
  new Visitor({
    MemberExpression: (node) => node.computed && value(node.property),
    Property: (node) => node.computed && value(node.key),
    BinaryExpression: (node) => node.operator === "in" && value(node.left),
    TemplateLiteral: (node) => node.expressions.forEach(value),
    SwitchStatement: (node) => value(node.discriminant),
    LogicalExpression: (node) => node.operator !== "??" && branch({ test: node.left }),
    AssignmentExpression: (node) =>
      ["||=", "&&="].includes(node.operator) && wrap("probeCondition", node.right),
    IfStatement: branch,
    ConditionalExpression: branch,
    ForStatement: branch,
    WhileStatement: branch,
    DoWhileStatement: branch,
  }).visit(program);
  // The sort is stable, so an outer probe opens before an inner one at the same offset.
  insertions.sort(([a], [b]) => a - b);
  const parts = insertions.map(
    ([offset, text], i) => source.slice(insertions[i - 1]?.[0] ?? 0, offset) + text,
  );
  return parts.join("") + source.slice(insertions.at(-1)?.[0] ?? 0);
}

/** Instruments the ES modules that are imported from now on, including dependencies. */
export function installProbes(): void {
  Object.assign(globalThis, { probeValue, probeCondition });
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      const { format, source } = loaded;
      if (!format?.startsWith("module") || source === undefined || SKIPPED.test(url)) return loaded;
      instrumented.add(url);
      const text = typeof source === "string" ? source : new TextDecoder().decode(source);
      return { ...loaded, source: addProbes(url, text) };
    },
  });
}

export function resetProbes(): void {
  hashes.fill(0);
  position = 0;
}

const locations: string[] = [];

/** Returns the location and hash of each probe that ran since the last reset. */
export function readProbes(): string[] {
  const probes: string[] = [];
  for (let i = 0; i < sites.length; i++) {
    if (hashes[i] === 0) continue;
    const { url, source, start } = sites[i]!;
    locations[i] ??= `${url}:${source.slice(0, start).split("\n").length}`;
    probes.push(`hash ${hashes[i]} at ${locations[i]}`);
  }
  return probes;
}
