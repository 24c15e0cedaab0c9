import type { Field } from "../field.ts";
import { message } from "../message.ts";
import { messageField } from "./message.ts";
import { scalarField, stringKind } from "./scalar.ts";

const bareString = scalarField(stringKind);
const nestedString = message<{ readonly value: string }>("string", { value: bareString(1) });

/**
 * Declares a string that is wrapped in its own message (at field 1) in store form, and is bare in wire form. Responder
 * IDs and the watcher's URLs use this encoding (03 section 2.2.2). The caller must specify the form when decoding.
 */
export function nestedStringField(tag: number): Field<string> {
  const bare = bareString(tag);
  const nested = messageField(tag, nestedString);
  return {
    ...bare,
    write: (writer, value, order) => {
      if (order === "wire") bare.write(writer, value, order);
      else nested.write(writer, { value }, order);
    },
    read: (reader, _tag, wireType, current, state) =>
      state.form === "wire"
        ? bare.read(reader, tag, wireType, current, state)
        : nested.read(reader, tag, wireType, { value: current }, state).value,
  };
}
