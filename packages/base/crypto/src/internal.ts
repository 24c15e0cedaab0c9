export { addIf, lessMask, subtractIf, swapIf, zeroMask } from "./secret-integers.ts";
