import {
  checkKeyImagesRequestCodec,
  checkKeyImagesResponseCodec,
  getOutputsRequestCodec,
  getOutputsResponseCodec,
  reportListCodec,
  viewAnswerCodec,
  viewQueryAadCodec,
  viewQueryCodec,
} from "@mobilecoin-ts/fog";
import {
  CheckKeyImagesRequestSchema,
  CheckKeyImagesResponseSchema,
  GetOutputsRequestSchema,
  GetOutputsResponseSchema,
} from "../../../packages/base/wire/src/gen/fog_ledger_pb.ts";
import {
  QueryRequestAADSchema,
  QueryRequestSchema,
  QueryResponseSchema,
} from "../../../packages/base/wire/src/gen/fog_view_pb.ts";
import { ReportResponseSchema } from "../../../packages/base/wire/src/gen/report_pb.ts";
import type { Target } from "../target.ts";
import { codecTarget } from "./codec-target.ts";

/** What Fog's servers and wallets tell each other. */
export function fogTargets(): Target[] {
  return [
    codecTarget("Fog reports", reportListCodec, { schema: ReportResponseSchema, weight: 30 }),
    codecTarget("Fog view query", viewQueryCodec, { schema: QueryRequestSchema, weight: 30 }),
    codecTarget("Fog view query, in the clear", viewQueryAadCodec, {
      schema: QueryRequestAADSchema,
      weight: 30,
    }),
    codecTarget("Fog view answer", viewAnswerCodec, { schema: QueryResponseSchema, weight: 30 }),
    codecTarget("key images asked for", checkKeyImagesRequestCodec, {
      schema: CheckKeyImagesRequestSchema,
      weight: 30,
    }),
    codecTarget("key images told of", checkKeyImagesResponseCodec, {
      schema: CheckKeyImagesResponseSchema,
      weight: 30,
    }),
    codecTarget("outputs asked for", getOutputsRequestCodec, { schema: GetOutputsRequestSchema, weight: 30 }),
    codecTarget("outputs with proofs", getOutputsResponseCodec, {
      schema: GetOutputsResponseSchema,
      weight: 20,
    }),
  ];
}
