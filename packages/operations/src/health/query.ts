/**
 * The part of PromQL that health conditions need. Each operation builds both the expression for Prometheus and the function
 * that evaluates it for `doctor`, so a condition cannot be changed for only one of them.
 */
import type { Labels, Point, Sample } from "./samples.ts";

type Evaluate = (samples: readonly Sample[]) => readonly Point[];

/** The labels that pair the series of two queries. By default, all labels must be equal. */
type On = readonly string[] | undefined;

/** A label's exact value, or the values that it must or must not have. */
type Matcher = string | { readonly oneOf: readonly string[] } | { readonly noneOf: readonly string[] };

/** Each operator returns the resulting value, or undefined to drop the series. */
const OPERATORS = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / b,
  "==": (a, b) => (a === b ? a : undefined),
  "<": (a, b) => (a < b ? a : undefined),
  "<=": (a, b) => (a <= b ? a : undefined),
  ">": (a, b) => (a > b ? a : undefined),
  ">=": (a, b) => (a >= b ? a : undefined),
} as const satisfies Record<string, (a: number, b: number) => number | undefined>;

type Operator = keyof typeof OPERATORS;

const AGGREGATIONS = {
  // Prometheus prefers any number to NaN.
  max: (a: number, b: number) => (b > a || Number.isNaN(a) ? b : a),
  sum: OPERATORS["+"],
} as const;

/** An instant query. */
export class Query {
  readonly promql: string;
  readonly evaluate: Evaluate;
  /** The expression as an operand of another one. */
  readonly #operand: string;

  private constructor(promql: string, evaluate: Evaluate, isCompound = false) {
    this.promql = promql;
    this.evaluate = evaluate;
    this.#operand = isCompound ? `(${promql})` : promql;
  }

  /** Selects the series of a metric. */
  static select(name: string, matchers: Readonly<Record<string, Matcher>> = {}): Query {
    const entries = Object.entries(matchers);
    return new Query(formatSelection(name, matchers), (samples) =>
      samples.filter(
        (sample) =>
          sample.name === name &&
          entries.every(([label, matcher]) => matches(sample.labels[label] ?? "", matcher)),
      ),
    );
  }

  /** Applies an operator to each series and a number, or the series of `other` that it pairs with. */
  apply(operator: Operator, other: Query | number, on?: On): Query {
    const operand = typeof other === "number" ? `${other}` : `${formatOn(on)}${other.#operand}`;
    const evaluate: Evaluate = (samples) => {
      const partners = typeof other === "number" ? other : indexPoints(other.evaluate(samples), on);
      return this.evaluate(samples).flatMap(({ labels, value }) => {
        const right = typeof partners === "number" ? partners : partners.get(formatKey(labels, on));
        return calculate(operator, value, right, on === undefined ? labels : pickLabels(labels, on));
      });
    };
    return new Query(`${this.#operand} ${operator} ${operand}`, evaluate, true);
  }

  /** Applies an operator to one series and each series of `many` that it pairs with, and keeps the labels of `many`. */
  applyToEach(operator: "-" | "*", many: Query, on: readonly string[]): Query {
    const evaluate: Evaluate = (samples) => {
      const partners = indexPoints(this.evaluate(samples), on);
      return many
        .evaluate(samples)
        .flatMap(({ labels, value }) =>
          calculate(operator, partners.get(formatKey(labels, on)), value, labels),
        );
    };
    return new Query(
      `${this.#operand} ${operator} ${formatOn(on)}group_right () ${many.#operand}`,
      evaluate,
      true,
    );
  }

  /** Adds the series of `other` that pair with none of this query's. */
  or(other: Query, on?: On): Query {
    const additions = other.unless(this, on);
    return this.#join("or", other, on, (samples) => [
      ...this.evaluate(samples),
      ...additions.evaluate(samples),
    ]);
  }

  /** Keeps the series that pair with one of `other`. */
  and(other: Query, on?: On): Query {
    return this.#join("and", other, on, this.#filter(other, on, true));
  }

  /** Drops the series that pair with one of `other`. */
  unless(other: Query, on?: On): Query {
    return this.#join("unless", other, on, this.#filter(other, on, false));
  }

  /** Returns the highest value for each combination of the given labels. */
  maxBy(...names: string[]): Query {
    return this.#aggregate("max", `by (${names.join(", ")})`, (labels) => pickLabels(labels, names));
  }

  /** Returns the highest value for each combination of all other labels. */
  maxWithout(...names: string[]): Query {
    return this.#aggregate("max", `without (${names.join(", ")})`, (labels) =>
      Object.fromEntries(Object.entries(labels).filter(([name]) => !names.includes(name))),
    );
  }

  /** Returns the sum for each combination of the given labels. */
  sumBy(...names: string[]): Query {
    return this.#aggregate("sum", `by (${names.join(", ")})`, (labels) => pickLabels(labels, names));
  }

  /** Keeps the series that had the same value `window` ago. `doctor` has no history, so it finds none. */
  keepUnchanged(window: string): Query {
    const earlier = `last_over_time(${this.#operand}[1m:30s] offset ${window})`;
    return new Query(`${this.#operand} == ${earlier}`, () => [], true);
  }

  /** Returns a counter's recent increase. `doctor` has no history, so it uses the increase since the server started. */
  increase(window: string): Query {
    const counter = this.promql;
    // `increase` misses events before the first scrape, so a new series counts in full.
    const promql = `increase(${counter}[${window}]) > 0 or (${counter} unless ${counter} offset ${window})`;
    return new Query(promql, (samples) => this.evaluate(samples), true);
  }

  #join(operator: string, other: Query, on: On, evaluate: Evaluate): Query {
    return new Query(`${this.#operand} ${operator} ${formatOn(on)}${other.#operand}`, evaluate, true);
  }

  #filter(other: Query, on: On, isPaired: boolean): Evaluate {
    return (samples) => {
      const partners = indexPoints(other.evaluate(samples), on);
      return this.evaluate(samples).filter(({ labels }) => partners.has(formatKey(labels, on)) === isPaired);
    };
  }

  #aggregate(name: keyof typeof AGGREGATIONS, grouping: string, group: (labels: Labels) => Labels): Query {
    return new Query(`${name} ${grouping} (${this.promql})`, (samples) => {
      const results = new Map<string, Point>();
      for (const point of this.evaluate(samples)) {
        const labels = group(point.labels);
        const key = formatKey(labels, undefined);
        const previous = results.get(key);
        const value = previous === undefined ? point.value : AGGREGATIONS[name](previous.value, point.value);
        results.set(key, { labels, value });
      }
      return [...results.values()];
    });
  }
}

/**
 * Returns PromQL that selects series by the labels that the server gave them, with `wrap` applied to each selector. If a
 * target has a label of the same name, Prometheus renames the server's label to `exported_NAME`, which then takes
 * precedence. Only `op`, which nearly all of the reference's metrics use, is reserved.
 */
export function formatSelection(
  name: string,
  matchers: Readonly<Record<string, Matcher>>,
  wrap = (selector: string) => selector,
): string {
  let variants: string[][] = [[]];
  for (const [label, matcher] of Object.entries(matchers)) {
    const test = `${label}${formatMatcher(matcher)}`;
    const renamed = matches("", matcher) ? `exported_${test},exported_${label}!=""` : `exported_${test}`;
    const forms = label === "op" ? [test] : [`${test},exported_${label}=""`, renamed];
    variants = variants.flatMap((tests) => forms.map((form) => [...tests, form]));
  }
  const union = variants
    .map((tests) => wrap(tests.length === 0 ? name : `${name}{${tests.join(",")}}`))
    .join(" or ");
  return variants.length === 1 ? union : `(${union})`;
}

function calculate(
  operator: Operator,
  a: number | undefined,
  b: number | undefined,
  labels: Labels,
): Point[] {
  const value = a === undefined || b === undefined ? undefined : OPERATORS[operator](a, b);
  return value === undefined ? [] : [{ labels, value }];
}

function matches(value: string, matcher: Matcher): boolean {
  if (typeof matcher === "string") return value === matcher;
  return "oneOf" in matcher ? matcher.oneOf.includes(value) : !matcher.noneOf.includes(value);
}

function formatMatcher(matcher: Matcher): string {
  if (typeof matcher === "string") return `="${matcher}"`;
  return "oneOf" in matcher ? `=~"${matcher.oneOf.join("|")}"` : `!~"${matcher.noneOf.join("|")}"`;
}

function formatOn(on: On): string {
  return on === undefined ? "" : `on (${on.join(", ")}) `;
}

function pickLabels(labels: Labels, names: readonly string[]): Labels {
  return Object.fromEntries(Object.entries(labels).filter(([name]) => names.includes(name)));
}

function formatKey(labels: Labels, on: On): string {
  return JSON.stringify(Object.entries(on === undefined ? labels : pickLabels(labels, on)).sort());
}

function indexPoints(points: readonly Point[], on: On): ReadonlyMap<string, number> {
  return new Map(points.map(({ labels, value }) => [formatKey(labels, on), value]));
}
