import * as about from "../../shared/values/descriptions.ts";
import * as take from "../values/parameters.ts";

/** The default page size in v1. By contrast, v2 returns all items by default. */
const DEFAULT_PAGE_SIZE = 100;

export const pageParameters = {
  offset: take.withDefault(take.count, 0).describe(about.offset),
  limit: take
    .withDefault(take.count, DEFAULT_PAGE_SIZE)
    .describe("The maximum number of entries to return. Default: 100."),
};
