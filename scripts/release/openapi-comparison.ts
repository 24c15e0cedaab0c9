/** Finds the changes to an OpenAPI document that break its clients. See docs/releases.md#http-compatibility. */
import { z } from "zod";

const jsonSchema = z.looseObject({
  type: z.union([z.string(), z.array(z.string())]).optional(),
  enum: z.array(z.unknown()).optional(),
  anyOf: z.array(z.unknown()).optional(),
  oneOf: z.array(z.unknown()).optional(),
  allOf: z.never("the comparison does not support allOf").optional(),
  properties: z.record(z.string(), z.unknown()).default({}),
  required: z.array(z.string()).default([]),
});
const bodySchema = z.object({
  required: z.boolean().default(false),
  content: z.record(z.string(), z.looseObject({})).default({}),
});
const operationSchema = z.object({
  operationId: z.string().optional(),
  security: z.array(z.unknown()).default([]),
  parameters: z
    .array(z.looseObject({ name: z.string(), in: z.string(), required: z.boolean().default(false) }))
    .default([]),
  requestBody: bodySchema.prefault({}),
  responses: z.record(z.string(), bodySchema),
});
const pathsSchema = z.record(z.string(), z.record(z.string(), operationSchema));
const documentSchema = z.object({ paths: pathsSchema, webhooks: pathsSchema.default({}) });

type Schema = z.output<typeof jsonSchema>;
type Body = z.output<typeof bodySchema>;
type Operation = z.output<typeof operationSchema>;

/** Whether the user's program sends a value or receives it. */
type Direction = "sent" | "received";

const UPPER_LIMITS = ["maximum", "exclusiveMaximum", "maxLength", "maxItems"];
const LOWER_LIMITS = ["minimum", "exclusiveMinimum", "minLength", "minItems"];

/** Returns one line per breaking change. Throws if a document is malformed or uses `allOf`. */
export function findOpenApiBreaks(released: unknown, current: unknown): string[] {
  const before = documentSchema.parse(inlineReferences(released, released));
  const now = documentSchema.parse(inlineReferences(current, current));
  return (["paths", "webhooks"] as const).flatMap((section) =>
    Object.entries(before[section]).flatMap(([name, operations]) =>
      Object.entries(operations).flatMap(([method, operation]) => {
        const path = `${method.toUpperCase()} ${name}`;
        const found = now[section][name]?.[method];
        if (found === undefined) return [`${path}: removed`];
        return [...compareOperations(path, operation, found, section === "webhooks")];
      }),
    ),
  );
}

function inlineReferences(value: unknown, document: unknown, parents: readonly string[] = []): unknown {
  if (typeof value !== "object" || value === null) return value;
  const inline = (member: unknown) => inlineReferences(member, document, parents);
  if (Array.isArray(value)) return value.map(inline);
  if (!("$ref" in value))
    return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, inline(member)]));
  const reference = String(value.$ref);
  // The enclosing copy of a recursive schema is compared in full, so this one only has to refer to it again.
  if (parents.includes(reference)) return { type: reference };
  let target = document;
  for (const key of reference.split("/").slice(1)) target = Reflect.get(Object(target), key);
  if (target === undefined) throw new Error(`the document does not define ${reference}`);
  return inlineReferences(target, document, [...parents, reference]);
}

function* compareOperations(path: string, before: Operation, now: Operation, isWebhook: boolean) {
  if (before.operationId !== undefined && before.operationId !== now.operationId)
    yield `${path}: operationId changed`;
  if (JSON.stringify(before.security) !== JSON.stringify(now.security)) yield `${path}: security changed`;
  yield* compareParameters(path, before, now);
  if (now.requestBody.required && !before.requestBody.required) yield `${path} body: now required`;
  yield* compareBodies(`${path} body`, before.requestBody, now.requestBody, isWebhook ? "received" : "sent");
  for (const [status, response] of Object.entries(before.responses)) {
    const found = now.responses[status];
    if (found === undefined) yield `${path} ${status}: removed`;
    else yield* compareBodies(`${path} ${status}`, response, found, isWebhook ? "sent" : "received");
  }
}

/** Compares parameters without their types, because a URL encodes an integer and a string of digits identically. */
function* compareParameters(path: string, released: Operation, current: Operation) {
  const index = ({ parameters }: Operation) =>
    new Map(parameters.map((one) => [`${path} ${one.in}.${one.name}`, one]));
  const [before, now] = [index(released), index(current)];
  for (const [name, { schema }] of before) {
    const found = now.get(name);
    if (found === undefined) yield `${name}: removed`;
    else yield* findLostValues(name, listVariants(schema), listVariants(found.schema));
  }
  for (const [name, { required }] of now)
    if (required && !before.get(name)?.required) yield `${name}: now required`;
}

function* compareBodies(path: string, before: Body, now: Body, direction: Direction) {
  for (const [mediaType, { schema }] of Object.entries(before.content)) {
    const found = now.content[mediaType];
    if (found === undefined) yield `${path}: ${mediaType} removed`;
    else yield* compareSchemas(path, schema, found.schema, direction);
  }
}

/** Returns the alternatives of a union, each with one type. A schema without a type has the type `any`. */
function listVariants(value: unknown): Schema[] {
  const schema = jsonSchema.parse(value === undefined || value === true ? {} : value);
  const union = schema.anyOf ?? schema.oneOf;
  if (union !== undefined) return union.flatMap(listVariants);
  const values = "const" in schema ? [schema.const] : schema.enum;
  return [schema.type ?? "any"].flat().map((type) => ({ ...schema, type, enum: values }));
}

function* compareSchemas(
  path: string,
  released: unknown,
  current: unknown,
  direction: Direction,
): Generator<string> {
  const [before, now] = [listVariants(released), listVariants(current)];
  if ((direction === "sent" ? now : before).some(({ type }) => type === "any")) return;
  for (const variant of before) {
    const [closest] = now
      .filter(({ type }) => type === variant.type)
      .map((candidate) => [...compareVariants(path, variant, candidate, direction)])
      .sort((a, b) => a.length - b.length);
    if (closest !== undefined) yield* closest;
    else if (direction === "sent" || variant.type !== "null") yield `${path}: no longer ${variant.type}`;
  }
  if (direction === "sent") return;
  for (const { type } of now)
    if (!before.some((one) => one.type === type)) yield `${path}: may now be ${type}`;
}

function* compareVariants(path: string, before: Schema, now: Schema, direction: Direction) {
  yield* findLostValues(path, [before], [now]);
  if (direction === "sent") yield* findNewRestrictions(path, before, now);
  for (const [name, member] of Object.entries(before.properties)) {
    if (!Object.hasOwn(now.properties, name)) {
      yield `${path}.${name}: removed`;
      continue;
    }
    const isNowOptional = before.required.includes(name) && !now.required.includes(name);
    if (direction === "received" && isNowOptional) yield `${path}.${name}: now optional`;
    yield* compareSchemas(`${path}.${name}`, member, now.properties[name], direction);
  }
  yield* compareSchemas(`${path}[]`, before.items, now.items, direction);
  if (!before.additionalProperties) return;
  if (now.additionalProperties === false) yield `${path}.*: removed`;
  else yield* compareSchemas(`${path}.*`, before.additionalProperties, now.additionalProperties, direction);
}

function* findLostValues(path: string, before: readonly Schema[], now: readonly Schema[]) {
  for (const value of before.flatMap((variant) => variant.enum ?? []))
    if (!now.some((variant) => variant.enum?.includes(value) ?? true))
      yield `${path}: value ${value} removed`;
}

function* findNewRestrictions(path: string, before: Schema, now: Schema) {
  for (const name of now.required) if (!before.required.includes(name)) yield `${path}.${name}: now required`;
  if (before.enum === undefined && now.enum !== undefined) yield `${path}: now limited to listed values`;
  for (const limit of UPPER_LIMITS)
    if (Number(now[limit] ?? Infinity) < Number(before[limit] ?? Infinity)) yield `${path}: lower ${limit}`;
  for (const limit of LOWER_LIMITS)
    if (Number(now[limit] ?? -Infinity) > Number(before[limit] ?? -Infinity))
      yield `${path}: higher ${limit}`;
}
