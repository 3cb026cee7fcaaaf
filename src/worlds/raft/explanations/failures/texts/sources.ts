/* The sources that several texts cite. */

export const ETCD_METRICS = 'https://github.com/etcd-io/website/blob/824597935d/content/en/docs/v3.5/metrics/_index.md';
export const ETCD_RAFT = 'https://github.com/etcd-io/raft/blob/cdfbeed314/raft.go';
export const HASHICORP_ERRORS = 'https://github.com/hashicorp/raft/blob/1837036daf/api.go';
export const HASHICORP_RAFT = 'https://github.com/hashicorp/raft/blob/1837036daf/raft.go';
export const HASHICORP_REPLICATION = 'https://github.com/hashicorp/raft/blob/1837036daf/replication.go';
