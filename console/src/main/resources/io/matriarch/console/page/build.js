// Describes the build that a server runs.

/**
 * Returns the line below a server's release, or null for ZooKeeper, whose release identifies the build.
 * @param {{ product: string, commit: ?string, commitDate: ?string, modified: boolean }} server
 * @returns {?string}
 */
export function commitLine({ product, commit, commitDate, modified }) {
  if (product !== 'Matriarch') return null;
  return commit ? [commit.slice(0, 8), commitDate?.slice(0, 10), modified && 'modified'].filter(Boolean).join(', ') : 'commit unknown';
}
