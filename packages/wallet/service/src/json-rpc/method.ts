import { at, type Document } from "@mobilecoin-ts/documents";
import type { WalletEngine } from "../engine/engine.ts";
import type { Scope } from "../guard/api-key.ts";
import { METHOD_ACCESS, type MethodName } from "../guard/method-access.ts";
import type { ServiceFacts } from "./service-facts.ts";
import { type Json, type JsonSchema, jsonName } from "./values/json.ts";
import type { Parameters, ValuesOf } from "./values/parameters.ts";
import * as parameters from "./values/parameters.ts";
import type { Results, WrittenBy } from "./values/results.ts";
import * as results from "./values/results.ts";

export interface MethodContext {
  /** As this caller may use it. */
  readonly engine: WalletEngine;
  readonly facts: ServiceFacts;
}

interface DescribedParameter {
  readonly name: string;
  readonly isRequired: boolean;
  readonly schema: JsonSchema;
}

/** A method as it is called, described and guarded. */
export interface Method {
  readonly name: string;
  readonly scope: Scope;
  readonly summary: string;
  readonly params: readonly DescribedParameter[];
  readonly result: JsonSchema;
  /** @throws DocumentError `InvalidField` for parameters that cannot be read, before anything is done */
  call(context: MethodContext, params: Document | undefined): Promise<Json>;
}

export interface MethodOptions<Fields extends Parameters, Written extends Results> {
  /** One sentence. */
  readonly summary: string;
  readonly params?: Fields;
  /** The members of the result; it is null where there are none. */
  readonly result?: Written;
  readonly run: (
    context: MethodContext,
    params: ValuesOf<Fields>,
  ) => Promise<WrittenBy<Written>> | WrittenBy<Written>;
}

/** States a method once: from this come its reading of parameters, its description and its help. */
export function method<Fields extends Parameters, Written extends Results>(
  name: MethodName,
  options: MethodOptions<Fields, Written>,
): Method {
  const { summary, run } = options;
  const { scope } = METHOD_ACCESS[name];
  // Without fields there is nothing to name.
  const fields = options.params ?? ({} as Fields);
  const params = parameters.object(fields);
  const result = options.result === undefined ? undefined : results.object(options.result);
  return {
    ...{ name, scope, summary },
    params: Object.entries(fields).map(([name, { schema, isOptional }]) => ({
      name: jsonName(name),
      isRequired: isOptional !== true,
      schema,
    })),
    result: result?.schema ?? { type: "null" },
    async call(context, given) {
      const values = at("params", () => params.read(given ?? new Map()));
      const written = await run(context, values);
      return result === undefined ? null : result.write(written);
    },
  };
}
