/** Both ends of a key or hash, to tell it from others in a row. */
export function ShortCode({ value }: { readonly value: string }) {
  if (value.length <= 20) return <code class="short-code">{value}</code>;
  return (
    <code class="short-code" title={value}>
      {value.slice(0, 8)}…{value.slice(-8)}
    </code>
  );
}
