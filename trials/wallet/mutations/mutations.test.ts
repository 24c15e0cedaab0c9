import { expect, test } from "vitest";
import { mutatedSources } from "./apply-mutation.ts";
import { MUTATIONS } from "./mutations.ts";

test.each(MUTATIONS)("the mutation $name applies to the current sources", (mutation) => {
  expect(mutatedSources(mutation).size).toBeGreaterThan(0);
});
