import { describe, expect, test } from "vitest";
import { PHASES, playSlot, type ScenarioRow } from "../scp-scenario.ts";
import { referenceVectors } from "../vector-sets.ts";

interface NodeRow extends ScenarioRow {
  readonly ends_in: string;
}

describe("reference: slots", () => {
  test.each(referenceVectors.rows<NodeRow>("scp/reference_slots.jsonl"))("$name", (row) => {
    const slots = row.slots.map(playSlot);
    expect(slots.at(-1)?.state.phase).toBe(PHASES[row.ends_in]);
  });
});
