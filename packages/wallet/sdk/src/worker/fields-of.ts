/** Returns an object's own and inherited public members, with methods bound to the object. */
export function fieldsOf(thing: object): Readonly<Record<string, unknown>> {
  const fields = new Map(Object.entries(thing));
  for (let type = Object.getPrototypeOf(thing); type !== null; type = Object.getPrototypeOf(type)) {
    if (type === Object.prototype) break;
    for (const name of Object.getOwnPropertyNames(type)) {
      if (name === "constructor" || fields.has(name)) continue;
      const value: unknown = Reflect.get(type, name, thing);
      fields.set(name, typeof value === "function" ? value.bind(thing) : value);
    }
  }
  return Object.fromEntries(fields);
}
