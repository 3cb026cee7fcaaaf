import type { IsCommittedQuestion } from '../../../model/protocol/rules.ts';

type Entry = IsCommittedQuestion['entry'];
type Cluster = IsCommittedQuestion['cluster'];

export function starter(entry: Entry, cluster: Cluster): boolean {
  return entry.copies > cluster.servers / 2;
}

export function solution(entry: Entry, cluster: Cluster): boolean {
  // An entry of an older term is not safe yet, even on a majority: a server with a newer entry can still win and overwrite it.
  // It is safe as soon as an entry of my own term after it is safe.
  return entry.copies > cluster.servers / 2 && entry.term === cluster.term;
}

export function allServers(entry: Entry, cluster: Cluster): boolean {
  return entry.copies === cluster.servers;
}

export function twoCopies(entry: Entry, cluster: Cluster): boolean {
  return entry.copies >= 2 && entry.term === cluster.term;
}

export function halfRoundedDown(entry: Entry, cluster: Cluster): boolean {
  return entry.copies >= Math.floor(cluster.servers / 2) && entry.term === cluster.term;
}
