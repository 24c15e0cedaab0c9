import { stringify } from "yaml";

/** Serializes one or more documents as a single YAML file. */
export function toYaml(...documents: readonly object[]): string {
  return documents
    .map((document) => stringify(document, { aliasDuplicateObjects: false, lineWidth: 0 }))
    .join("---\n");
}
