import { reject } from "../proof-error.ts";
import type { Byte } from "./values.ts";

const PAGE = 512;

/** A linear memory whose bytes are known, unknown or undefined. Reading an undefined byte rejects the claim. */
export class Memory<Unknown> {
  readonly #pages = new Map<number, (Byte<Unknown> | undefined)[]>();
  readonly #initial: (address: number) => Byte<Unknown> | undefined;

  /** @param initial Returns the content of a byte that has not been written. */
  constructor(initial: (address: number) => Byte<Unknown> | undefined) {
    this.#initial = initial;
  }

  read(address: number, length: number): Byte<Unknown>[] {
    const bytes: Byte<Unknown>[] = [];
    let page = this.#getPage(address);
    for (let at = address; at < address + length; at++) {
      if (at % PAGE === 0) page = this.#getPage(at);
      bytes.push(page[at % PAGE] ?? reject(`address ${at} is read, but its content is undefined`));
    }
    return bytes;
  }

  write(address: number, bytes: readonly (Byte<Unknown> | undefined)[]): void {
    let page = this.#getPage(address);
    for (let i = 0, at = address; i < bytes.length; i++, at++) {
      if (at % PAGE === 0) page = this.#getPage(at);
      page[at % PAGE] = bytes[i];
    }
  }

  fill(address: number, length: number, byte: Byte<Unknown> | undefined): void {
    this.write(address, Array<Byte<Unknown> | undefined>(length).fill(byte));
  }

  #getPage(address: number): (Byte<Unknown> | undefined)[] {
    const start = address - (address % PAGE);
    let page = this.#pages.get(start);
    if (page === undefined) {
      page = [];
      for (let i = 0; i < PAGE; i++) page.push(this.#initial(start + i));
      this.#pages.set(start, page);
    }
    return page;
  }
}
