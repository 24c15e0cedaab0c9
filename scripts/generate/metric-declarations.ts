/**
 * Reads the metrics' declarations from the source code. A scrape would miss those that a server registers only with some
 * options or on some systems. Every call that registers a metric is either read or rejected, so none is skipped silently.
 */
import { CHAIN_METRICS } from "@mobilecoin-ts/service/internal";
import { parseAst } from "rolldown/parseAst";
import { type ESTree, Visitor } from "rolldown/utils";
import { readProductSources } from "../checks/name-uses.ts";

export interface DeclaredMetric {
  readonly name: string;
  readonly type: string;
  readonly labels: readonly string[];
  readonly help: string;
  /** The file that determines which servers export the metric. */
  readonly path: string;
}

/** The values of expressions that are not constant, by their source text. */
type Bindings = Readonly<Record<string, string>>;

const TYPES = ["counter", "gauge", "histogram"];
const MAY_DECLARE = /\.(?:counter|gauge|histogram)\b|\bOpMetrics\b|# (?:HELP|TYPE) /;

/** Matches a metric that a module formats itself, once its name has been removed. */
const FORMATTED_METRIC = /^# HELP +(?<help>.+)\n# TYPE +(?<type>\w+)\n(?<sample>.*)/;

const OP_METRICS = "packages/node/service/src/op-metrics.ts";
const CHAIN_STATUS = "packages/node/service/src/chain/chain-status.ts";
const SHARDED_SERVICES = ["fog_view", "fog_ledger"];

/** The modules that declare their metrics once for each prefix. */
const PREFIXES: Readonly<Record<string, readonly Bindings[]>> = {
  "packages/node/service/src/server/service-metrics.ts": [{ group: "PREFIX" }],
  "packages/fog/shards/src/server/router-metrics.ts": SHARDED_SERVICES.map((service) => ({ service })),
  "packages/fog/shards/src/server/query-queue.ts": SHARDED_SERVICES.map((name) => ({
    "options.service": name,
  })),
};

/** Returns every metric of the packages and apps. Throws if a declaration cannot be read. */
export function listMetrics(): DeclaredMetric[] {
  return readProductSources().flatMap(([path, source]) => {
    if (path === CHAIN_STATUS) return listChainMetrics();
    // The metrics of this class are read where it is instantiated.
    if (path === OP_METRICS || !MAY_DECLARE.test(source)) return [];
    return (PREFIXES[path] ?? [{}]).flatMap((bindings) => readMetrics(path, source, bindings));
  });
}

function listChainMetrics(): DeclaredMetric[] {
  return Object.values(CHAIN_METRICS).map((metric) => ({
    name: metric.name,
    type: "gauge",
    labels: "label" in metric ? ["role", metric.label] : ["role"],
    help: metric.help,
    path: CHAIN_STATUS,
  }));
}

/** Returns the metrics that one module declares. Throws if a name, a help text or a label is not constant. */
export function readMetrics(path: string, source: string, bindings: Bindings = {}): DeclaredMetric[] {
  const module = new SourceModule(path, source, bindings);
  const metrics: DeclaredMetric[] = [];
  new Visitor({
    CallExpression({ callee, arguments: [options, ...rest] }) {
      if (callee.type !== "MemberExpression" || callee.property.type !== "Identifier") return;
      const type = callee.property.name;
      // With a second argument, `gauge` sets a value.
      if (!TYPES.includes(type) || options === undefined || rest.length > 0) return;
      const labels = module.findOption(options, "labels");
      metrics.push({
        name: module.readText(module.findOption(options, "name") ?? options),
        type,
        labels: labels === undefined ? [] : module.readList(labels),
        help: module.readText(module.findOption(options, "help") ?? options),
        path,
      });
    },
    NewExpression({ callee, arguments: [, ...texts] }) {
      if (callee.type !== "Identifier" || callee.name !== "OpMetrics") return;
      const [group = "", subject = "", gaugeHelp = ""] = texts.map((text) => module.readText(text));
      const template = new Map(readProductSources()).get(OP_METRICS) ?? "";
      metrics.push(...readMetrics(path, template, { group, subject, gaugeHelp }));
    },
    TemplateLiteral(node) {
      const text = node.quasis.map(({ value }) => value.cooked).join("");
      if (!text.includes("# TYPE ")) return;
      const { help, type, sample = "" } = FORMATTED_METRIC.exec(text)?.groups ?? {};
      const [name] = node.expressions;
      if (name === undefined || help === undefined || type === undefined) throw module.reject(node);
      metrics.push({
        name: module.readText(name),
        type,
        labels: sample.match(/\w+(?==")/g) ?? [],
        help,
        path,
      });
    },
  }).visit(module.program);
  return metrics;
}

/** A parsed module, whose constant expressions can be evaluated. */
class SourceModule {
  readonly program: ESTree.Program;
  readonly #path: string;
  readonly #source: string;
  readonly #bindings: Bindings;
  readonly #constants: { readonly name: string; readonly value: ESTree.Expression }[] = [];

  constructor(path: string, source: string, bindings: Bindings) {
    this.program = parseAst(source, { lang: path.endsWith("x") ? "tsx" : "ts" });
    this.#path = path;
    this.#source = source;
    this.#bindings = bindings;
    new Visitor({
      VariableDeclarator: ({ id, init }) => {
        if (id.type === "Identifier" && init) this.#constants.push({ name: id.name, value: init });
      },
    }).visit(this.program);
  }

  findOption(options: ESTree.Argument, name: string): ESTree.Expression | undefined {
    if (options.type !== "ObjectExpression") throw this.reject(options);
    for (const property of options.properties) {
      if (property.type !== "Property") throw this.reject(property);
      if (this.#quote(property.key) === name) return property.value;
    }
    return undefined;
  }

  readText(expression: ESTree.Argument): string {
    const bound = this.#bindings[this.#quote(expression)];
    if (bound !== undefined) return bound;
    const node = this.#resolve(expression);
    if (node.type === "Literal" && typeof node.value === "string") return node.value;
    if (node.type === "TemplateLiteral") {
      const values = node.expressions.map((part) => this.readText(part));
      return node.quasis.map(({ value }, index) => `${value.cooked}${values[index] ?? ""}`).join("");
    }
    const imported = node.type === "Identifier" ? findExportedText(node.name) : undefined;
    if (imported === undefined) throw this.reject(expression);
    return imported;
  }

  readList(expression: ESTree.Argument): string[] {
    const node = this.#resolve(expression);
    if (node.type !== "ArrayExpression") throw this.reject(expression);
    return node.elements.flatMap((element) => (element === null ? [] : [this.readText(element)]));
  }

  reject(node: ESTree.Span): Error {
    return new Error(
      `${this.#path}: cannot read a metric's declaration: expected a literal or a constant, got ${this.#quote(node)}`,
    );
  }

  /** Returns the value behind `as const`, or behind a name that the module declares exactly once. */
  #resolve(node: ESTree.Argument): ESTree.Argument {
    if (node.type === "TSAsExpression") return this.#resolve(node.expression);
    if (node.type !== "Identifier") return node;
    const [constant, other] = this.#constants.filter(({ name }) => name === node.name);
    return constant === undefined || other !== undefined ? node : this.#resolve(constant.value);
  }

  #quote({ start, end }: ESTree.Span): string {
    return this.#source.slice(start, end);
  }
}

/** Returns the value of a string constant, if exactly one module exports that name. */
function findExportedText(name: string): string | undefined {
  const declaration = new RegExp(`(?<=^export const ${name} = ").*(?=";$)`, "m");
  const values = readProductSources().flatMap(([, source]) => source.match(declaration) ?? []);
  return values.length === 1 ? values[0] : undefined;
}
