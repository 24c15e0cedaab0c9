import { signal } from "@preact/signals";

/**
 * A gift code passed from another screen, such as the Pay box. Anyone with the code can claim the funds, so it stays
 * out of the URL.
 */
export const claimCode = signal<string>("");
