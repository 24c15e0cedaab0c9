import { CurveError } from "./error.ts";
import { allocate, release } from "./kernel.ts";

const finalizer = new FinalizationRegistry<number>(release);

/** An owned block of kernel memory. It is zeroed and freed when it is disposed or garbage collected. */
export class Storage {
  readonly #address: number;
  #live = true;

  constructor(bytes: number) {
    this.#address = allocate(bytes);
    finalizer.register(this, this.#address, this);
  }

  /** @throws CurveError DISPOSED */
  get address(): number {
    if (!this.#live) throw new CurveError("DISPOSED", "cannot use this object: it has been disposed");
    return this.#address;
  }

  dispose(): void {
    if (!this.#live) return;
    this.#live = false;
    finalizer.unregister(this);
    release(this.#address);
  }
}

/** @throws CurveError INDEX_RANGE unless 0 <= start <= end <= length */
export function checkRange(start: number, end: number, length: number): void {
  if (!Number.isInteger(start) || !Number.isInteger(end) || start < 0 || end < start || end > length)
    throw new CurveError("INDEX_RANGE", `range ${start} to ${end} is out of bounds for length ${length}`);
}

/** @throws CurveError INDEX_RANGE if the index is out of bounds */
export function checkIndex(index: number, length: number): void {
  if (!Number.isInteger(index) || index < 0 || index >= length)
    throw new CurveError("INDEX_RANGE", `index ${index} is out of bounds for length ${length}`);
}
