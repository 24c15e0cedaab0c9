import type { Logger } from "@mobilecoin-ts/service";
import { z } from "zod";
import type { Scope } from "../../guard/api-key.ts";
import type { WalletEngine } from "../../model/engine.ts";
import type { Requester } from "../../model/requester.ts";
import {
  isIdempotencyKeyName,
  isPaymentColumn,
  PROGRESS_COLUMNS,
  restrictsLookup,
} from "../shared/restricting-names.ts";
import { createRestrictionCheck, type RestrictionTest } from "../shared/restriction-check.ts";
import { createFieldCheck, type Members, membersOf } from "../shared/unknown-fields.ts";
import { type Json, type JsonText, jsonName } from "../shared/values/json.ts";
import type { Results, WrittenBy } from "../shared/values/results.ts";
import * as results from "../shared/values/results.ts";
import { createFieldFilter, type WholeObject } from "../shared/whole-objects.ts";
import { RpcError } from "./error.ts";
import type { ServiceFacts } from "./service-facts.ts";
import { IDEMPOTENCY_KEY, idempotencyKeyOf } from "./values/idempotency-key.ts";
import type { Parameters, ValuesOf } from "./values/parameters.ts";
import * as parameters from "./values/parameters.ts";
import { UnknownParameterLog } from "./values/unknown-parameters.ts";

/** The parameters that identify a payment that a method may retry. A dry run retries nothing. */
const keyedPayment = z.object({
  accountId: z.string().optional(),
  idempotencyKey: z.string(),
  dryRun: z.literal(false).optional(),
});

/** The members of a request's envelope, other than `id` and `params`. full-service's clients send `api_version`. */
const ENVELOPE = ["jsonrpc", "method", "api_version"];

export interface MethodContext {
  /** The engine, restricted to what the caller's API key allows. */
  readonly engine: WalletEngine;
  readonly facts: ServiceFacts;
  /** The logger for the names of unknown parameters. */
  readonly logger: Logger;
  /** Starts watching the client's connection. Returns undefined for a call that has none. */
  readonly watchRequester?: () => Requester | undefined;
}

interface DescribedParameter {
  readonly name: string;
  readonly isRequired: boolean;
  readonly schema: z.ZodType;
}

/**
 * How a method moves funds. An `order` describes a payment to build, `existing` submits or cancels a payment that was
 * built earlier, and a `claim` receives a gift.
 */
type Spending = "order" | "existing" | "claim";

export interface Declaration<Fields extends Parameters> {
  /** A one-sentence description of the method. */
  readonly summary: string;
  /** Markdown paragraphs for `docs/reference/json-rpc.md`, with the rules that the schemas do not state. */
  readonly details?: readonly string[];
  /** Markdown paragraphs for that page, which state how the method differs from full-service's. */
  readonly differences?: readonly string[];
  readonly params?: Fields;
  readonly spends?: Spending | undefined;
  /** Whether keys with payout rules are forbidden, because limits cannot measure the funds that the method exposes. */
  readonly needsUnrestrictedKey?: boolean;
  /** Whether every unknown parameter is rejected. Set it for each method that full-service does not have. */
  readonly isStrict?: boolean;
  /** Does the part of a strict method that must precede the rejection of an unknown parameter, and then throws. */
  readonly reject?: (context: MethodContext, params: ValuesOf<Fields>, problem: string) => Promise<never>;
  /** Whether calls have a `GuardedCall.pollId`. */
  readonly isPolled?: boolean;
  /** The camelCase names that look like restrictions, but that existing clients send and expect to be ignored. */
  readonly ignores?: readonly string[];
  /** The objects that a caller may send whole. Their fields are ignored, unless they are parameters of the method. */
  readonly accepts?: readonly WholeObject[];
  /** Whether the method reads one identified item, so that most restrictions have no meaning for it. */
  readonly isByIdentifier?: boolean;
  /** Returns the JSON names that a caller could mistake for filters of the list that the method returns. */
  readonly listFilters?: () => readonly string[];
}

/** A JSON-RPC method with its access rule and schemas. */
export interface Method {
  readonly name: string;
  readonly scope: Scope;
  readonly needsUnrestrictedKey: boolean;
  readonly isPolled: boolean;
  readonly spends: Spending | undefined;
  readonly isStrict: boolean;
  readonly summary: string;
  readonly details: readonly string[];
  readonly differences: readonly string[];
  readonly params: readonly DescribedParameter[];
  readonly result: z.ZodType;
  /**
   * Validates `params` and runs the method. Objects in `params` may be `Map`s or plain objects. A list is returned
   * as text, and is read only as that text is consumed.
   *
   * @param outside The rest of the request, which must not contain a parameter or a restriction.
   * @throws RpcError `InvalidRequest` or `InvalidParams` for invalid parameters, before the method has any effect
   */
  call(context: MethodContext, params: unknown, outside?: Members): Promise<Json | JsonText>;
}

export interface MethodOptions<Fields extends Parameters, Written extends Results>
  extends Declaration<Fields> {
  /** The serializers for the members of the result. If omitted, the method's result is null. */
  readonly result?: Written;
  readonly run: (
    context: MethodContext,
    params: ValuesOf<Fields>,
  ) => Promise<WrittenBy<Written>> | WrittenBy<Written>;
}

/** Defines a method. Its parameter types, validation, OpenRPC description and help all derive from the schemas. */
export function method<Fields extends Parameters, Written extends Results, Needed extends Scope>(
  name: string,
  scope: Needed,
  options: MethodOptions<Fields, Written> &
    (Needed extends "submit" ? { readonly spends: Spending } : unknown),
): Method {
  const result = options.result === undefined ? undefined : results.object(options.result);
  return defineMethod(name, scope, options, result?.schema ?? z.null(), async (context, params) => {
    const written = await options.run(context, params);
    return result === undefined ? null : result.write(written);
  });
}

/** Defines a method that serializes its own result. */
export function defineMethod<Fields extends Parameters>(
  name: string,
  scope: Scope,
  options: Declaration<Fields>,
  result: z.ZodType,
  run: (context: MethodContext, params: ValuesOf<Fields>) => Promise<Json | JsonText>,
): Method {
  const { summary, spends, needsUnrestrictedKey = false, isStrict = false, ignores = [] } = options;
  const { accepts, listFilters } = options;
  // `Fields` is inferred from `params`, so it is an empty object type if `params` is omitted.
  const fields = options.params ?? ({} as Fields);
  const schema = parameters.object(fields);
  const params = Object.entries(fields).map(([name, schema]) => ({
    name: jsonName(name),
    isRequired: parameters.isRequired(schema),
    schema,
  }));
  const names = params.map(({ name }) => name);
  const unknownParameters = new UnknownParameterLog(name, names);
  const takesKey = names.includes(IDEMPOTENCY_KEY);
  const omitFields = createFieldFilter(accepts ?? [], names);
  const isAboutOneItem = (spends !== undefined || accepts !== undefined) && listFilters === undefined;
  // A method that takes `first_block_index` must not ignore `block_index`.
  const columns = isAboutOneItem
    ? PROGRESS_COLUMNS.filter((column) => !names.some((own) => own.endsWith(column)))
    : [];
  const findUnknown = createFieldCheck(name, schema);
  const findRestriction = createRestrictionCheck(
    { call: name, ignored: [...ignores.map(jsonName), ...columns], listFilters },
    schema,
  );

  /**
   * Moves the idempotency key to its standard parameter name. The key is never ignored, because callers rely on it to
   * avoid paying twice.
   */
  function withIdempotencyKey(members: ReadonlyMap<string, unknown>): ReadonlyMap<string, unknown> {
    if (!takesKey && spends === undefined) return members;
    const key = idempotencyKeyOf(members);
    if (key !== undefined && !takesKey) {
      throw new RpcError(
        "InvalidParams",
        `${name} does not support idempotency_key; omit it, or use a method that does, such as build_and_submit_transaction`,
      );
    }
    const others = new Map([...members].filter(([name]) => !isIdempotencyKeyName(name)));
    return key === undefined ? others : others.set(IDEMPOTENCY_KEY, key);
  }

  /** Returns the rule for a request's unknown names, if fewer names can restrict this method than others. */
  function selectTest(sent: ReadonlyMap<string, unknown>, isWhole: boolean): RestrictionTest | undefined {
    if (options.isByIdentifier || (isWhole && scope === "read" && listFilters === undefined))
      return (name, value) => restrictsLookup(name, value, names, sent);
    if (spends === "order") return (name, value) => (isPaymentColumn(name, value, sent) ? false : undefined);
    return undefined;
  }

  return {
    name,
    scope,
    needsUnrestrictedKey,
    isPolled: options.isPolled === true,
    spends,
    isStrict,
    summary,
    details: options.details ?? [],
    differences: options.differences ?? [],
    params,
    result,
    async call(context, rawParams, outside = []) {
      const raw = membersOf(rawParams ?? {});
      const sent = raw && withIdempotencyKey(raw);
      const members = sent && omitFields(sent);
      const values = parameters.parseParams(schema, members ?? rawParams);
      const problem = isStrict
        ? findUnknown(
            members,
            outside.filter(([member]) => !ENVELOPE.includes(member)),
          )
        : findRestriction(members, outside, sent && selectTest(sent, members !== sent));
      if (problem !== undefined) {
        await options.reject?.(context, values, problem);
        // The unknown parameter may have been meant to identify another payment.
        const data = isStrict && spends !== undefined ? { outcome: "unknown" } : {};
        throw new RpcError("InvalidParams", problem, { data });
      }
      unknownParameters.report(context.logger, members?.keys() ?? []);
      // A method may wait for the network before it reaches the account.
      const payment = spends === "order" ? keyedPayment.safeParse(values).data : undefined;
      using _hold = payment && context.engine.holdPayment(payment);
      return await run(context, values);
    },
  };
}
