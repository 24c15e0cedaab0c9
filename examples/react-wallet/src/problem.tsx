import { describeError } from "@mobilecoin-ts/client/worker";

/** Keeps a browser's translator away from the amounts in an error. The key replaces text that it has translated. */
export function Problem({ error }: { error: unknown }) {
  if (error === undefined) return null;
  const text = describeError(error);
  const [start, ...parts] = text.split(/(\d[\d\s.]* MOB)/);
  return (
    <p key={text} role="alert">
      {start}
      {parts.map((part, index) => (
        <span key={index} translate={index % 2 === 0 ? "no" : "yes"}>
          {part}
        </span>
      ))}
    </p>
  );
}
