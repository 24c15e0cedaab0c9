/** A list of interchangeable nodes that tracks which one to try first. */
export class NodeChoice<Node> {
  readonly #nodes: readonly Node[];
  #preferred: number;

  /**
   * @param preferred The index of the node that is initially preferred. It wraps around if it exceeds the last index.
   */
  constructor(nodes: readonly Node[], preferred = 0) {
    if (nodes.length === 0) throw new RangeError("at least one node is required");
    this.#nodes = nodes;
    this.#preferred = preferred % nodes.length;
  }

  get preferred(): Node {
    return this.#nodes[this.#preferred] as Node;
  }

  /** Makes this node the preferred one. */
  prefer(node: Node): void {
    this.#preferred = Math.max(0, this.#nodes.indexOf(node));
  }

  /**
   * Returns all nodes in the order in which to try them. The preferred node comes first, or last if `wasAsked` is true
   * because it has already been tried.
   */
  inTurn(options: { readonly wasAsked?: boolean } = {}): readonly Node[] {
    const first = this.#preferred + (options.wasAsked === true ? 1 : 0);
    return [...this.#nodes.slice(first), ...this.#nodes.slice(0, first)];
  }
}
