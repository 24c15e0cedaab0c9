import type { Phone } from "./phone.ts";

export const STEPS_APP = "test-apps/steps.tsx";

let nextId = 1;

/** Runs a step of test-apps/steps.tsx, and returns its result and the elapsed time. Throws if the step fails. */
export async function runStep(
  phone: Phone,
  name: string,
  argument?: object,
): Promise<{ value: unknown; ms: number }> {
  const id = nextId++;
  await phone.type("Step", JSON.stringify({ id, name, argument }));
  const { value, ms, error } = JSON.parse(await phone.see(new RegExp(`^\\{"id":${id},`)));
  if (error !== undefined) throw new Error(error);
  return { value, ms };
}
