import * as take from "../values/parameters.ts";

/** Unlike v2, which returns everything by default, v1 returns pages of this size. */
const DEFAULT_PAGE_SIZE = 100;

export const pageParameters = {
  offset: take.withDefault(take.count, 0),
  limit: take.withDefault(take.count, DEFAULT_PAGE_SIZE),
};
