/** Reads the parts of an OpenAPI 3.1 document that its reference page shows. */
import { z } from "zod";
import { jsonSchema } from "../reference/json-schema.ts";

const content = z.record(z.string(), z.object({ schema: jsonSchema })).default({});

const parameter = z.object({
  name: z.string(),
  in: z.string(),
  description: z.string().optional(),
  required: z.boolean().default(false),
  schema: jsonSchema,
});

const operation = z.object({
  tags: z.tuple([z.string()]),
  summary: z.string(),
  description: z.string().default(""),
  security: z.array(z.record(z.string(), z.array(z.string()))).default([]),
  parameters: z.array(parameter).default([]),
  requestBody: z.object({ content }).optional(),
  responses: z.record(z.string(), z.object({ description: z.string(), content })),
});

const operations = z.record(z.string(), z.record(z.string(), operation));

export const openApiSchema = z.object({
  info: z.object({ description: z.string() }),
  tags: z.array(z.object({ name: z.string(), description: z.string().default("") })),
  paths: operations,
  webhooks: operations.default({}),
  components: z.object({ schemas: z.record(z.string(), jsonSchema).default({}) }),
});

export type Content = z.output<typeof content>;
export type Operation = z.output<typeof operation>;
