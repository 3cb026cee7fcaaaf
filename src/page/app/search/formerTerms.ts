/** Terms that users may remember from the page, each with the term or title that replaced it. */
const FORMER_TERMS: readonly (readonly [former: RegExp, current: string])[] = [
  [/\bsharing the work\b/gi, 'load balancing'],
  [/\bdispatchers?\b/gi, 'load balancer'],
  [/\bleast busy(?: first)?\b/gi, 'least outstanding requests'],
  [/\boutdated writes?\b/gi, 'out-of-order write'],
  [/\bpromises?\b/gi, 'guarantee'],
  [/\b(?:each (?:job|photo) )?takes effect once\b/gi, 'duplicates'],
  [/\bbroken files?\b/gi, 'poison message'],
  [/\bfail(?:s|ed)? by chance\b/gi, 'transient failure'],
  [/\bpoll interval limit\b/gi, 'max poll interval'],
  [/\bpre-stop wait\b/gi, 'preStop hook'],
  [/\bto redo\b/gi, 'uncommitted offset'],
  [/\bcan[’']t decide\b/gi, 'no quorum'],
  [/\breplicated queue \(raft\)/gi, 'Raft'],
  [/\ban import and a quota\b/gi, 'a Cloud Tasks rate limit'],
  [/\bone large pod\b/gi, 'one large Kubernetes pod'],
  [/\ban event hubs processor crashes\b/gi, 'an Event Hubs crash'],
  [/\badd one server,? remove another\b/gi, 'changing the members'],
  [/\bheartbeats,? and a network partition\b/gi, 'heartbeats and a partition'],
  [/\bcut off,? with a lease\b/gi, 'a partition, with a lease'],
];

/** Rewrites a search query in today's terms. */
export const replaceFormerTerms = (query: string): string =>
  FORMER_TERMS.reduce((text, [former, current]) => text.replace(former, current), query);
