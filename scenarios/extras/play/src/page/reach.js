// Which nodes exchange messages while partitions last, and the groups that they form.
class Reach {
  // Takes the partitions as the trace has them: each with its groups, the servers in none of the given ones last.
  constructor(partitions) {
    this.partitions = partitions;
    this.named = [...new Set(partitions.flatMap(({ groups }) => groups.flat()))];
    const circles = this.named.map(node => this.named.filter(other => this.joins(node, other)));
    // A node in several groups reaches more than one of them has.
    const groups = circles.filter(circle => !circles.some(other => other.length < circle.length && other.every(node => circle.includes(node))));
    this.groups = [...new Map(groups.map(group => [group.join(" "), group])).values()];
    this.isDivided = this.groups.filter(group => group.length > 1).length > 1;
  }

  // Returns whether messages from one node get through to another.
  carries(from, to) {
    return this.partitions.every(({ groups, nodes, direction }) => {
      const isParty = node => groups.some(group => group.includes(node));
      return !isParty(from) || !isParty(to) || groups.some(group => group.includes(from) && group.includes(to))
        || direction === "to" && !nodes.includes(to) || direction === "from" && !nodes.includes(from);
    });
  }

  joins(one, other) {
    return one === other || this.carries(one, other) && this.carries(other, one);
  }

  // Returns the places of a node's groups in the list of all groups.
  groupsOf(node) {
    return this.groups.flatMap((group, index) => group.includes(node) ? [index] : []);
  }

  // Returns what is left to a node that exchanges messages with none of the others, in words; null for any other node.
  isolation(node) {
    if (!this.groups.some(group => group.length === 1 && group[0] === node)) return null;
    const others = this.named.filter(other => other !== node);
    return others.some(other => this.carries(node, other)) ? "only sends" : others.some(other => this.carries(other, node)) ? "only receives" : "isolated";
  }
}
