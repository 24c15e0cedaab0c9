import { vi } from "vitest";
import { forms } from "../forms.react-native.ts";
import type * as Curve from "../index.ts";

/** Every kernel variant with its description, as a table for `describe.each`. */
export const kernelForms = [
  ["with fused multiply-add", forms[0]!],
  ["with integers", forms[1]!],
  ["without SIMD", forms[2]!],
  ["in JavaScript", forms[3]!],
] as const;

export type KernelForm = (typeof forms)[number];

/** Reloads this package with the given kernel variant. Modules imported afterwards use that variant too. */
export async function curveWith(form: KernelForm): Promise<typeof Curve> {
  vi.resetModules();
  let taken = false;
  const only = () => {
    taken = true;
    return form();
  };
  vi.doMock("../forms.ts", () => ({ forms: [only] }));
  const curve = await import("../index.ts");
  if (!taken)
    throw new Error("the kernel is already loaded: only tests that reload modules can select a variant");
  return curve;
}

/** Undoes `curveWith`. */
export function restoreForms(): void {
  vi.doUnmock("../forms.ts");
  vi.resetModules();
}
