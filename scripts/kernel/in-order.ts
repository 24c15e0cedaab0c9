import binaryen from "assemblyscript/binaryen";

/**
 * Removes the markers that fix a kernel's evaluation order. The optimizer moves single-use values to their point of
 * use, which increases register pressure, but it never moves code across a call to an unknown function. Kernels
 * therefore wrap values in `compiler.inOrder`, an identity function, and this removes those calls after optimization.
 * Without the markers, spilled registers cost a field multiplication a fifth of its speed.
 */
export function removeOrderMarkers(code: Uint8Array): Uint8Array {
  const marked = binaryen.readBinary(code);
  const text = marked.emitText();
  marked.dispose();
  const declaration = /\n.*\(import "compiler" "inOrder" \(func (\S+) .*/.exec(text);
  if (declaration === null) return code;
  const module = binaryen.parseText(
    text.replace(declaration[0], "").replaceAll(`(call ${declaration[1]}\n`, "(block (result v128)\n"),
  );
  module.setFeatures(binaryen.Features.All);
  const bare = module.emitBinary();
  module.dispose();
  return bare;
}
