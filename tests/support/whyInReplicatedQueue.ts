import type { Address, TraceEntry } from '../../src/simulation/kernel/types.ts';
import type { Server } from '../../src/worlds/replicated-queue/model/protocol/index.ts';
import { getParameterValues, lostContactVerifiers } from './whyLostContact.ts';
import {
  type AnswerContext,
  canTalk,
  findMatchingEntries,
  getProcessState,
  matchesDuration,
  type PatternGroups,
  parseAddresses,
  templateVerifier,
  type Vocabulary,
} from './whyParsing.ts';

/* Verifiers for the sentences of "Why?" answers in the replicated queue world. */

const getQuorumSize = (server: Address, context: AnswerContext): number =>
  Math.floor(getProcessState<Server>(server, context).configuration.voters.length / 2) + 1;
const getMessage = ({ data }: TraceEntry) =>
  data.message as { readonly kind: string; readonly number?: number } | undefined;
const getTerm = ({ data }: TraceEntry): number => data.term as number;

/** The delivered messages that match a kind, receiver and sender. */
const getDeliveries = (
  kind: RegExp,
  to: string | undefined,
  from: string | readonly Address[] | undefined,
  context: AnswerContext,
) => {
  const senders = typeof from === 'string' ? parseAddresses(from, context) : from;
  const receivers = parseAddresses(to!, context);
  return context.entries.filter(
    (one) =>
      one.kind === 'messageDelivered' &&
      receivers.includes(one.address) &&
      (senders === undefined || senders.includes(one.data.from as Address)) &&
      kind.test(getMessage(one)?.kind ?? ''),
  );
};
const LEADERSHIP_STARTS = ['leaderElected', 'restarted', 'resumed', 'healed', 'linkMended', 'configurationChanged'];
const LEADER_MESSAGES = /^(appendEntries|installSnapshot)$/;

/** Whether no leader was elected in these terms. */
const hasNoWinner = (context: AnswerContext, from: string | undefined, to = from): boolean =>
  context.entries.every(
    (one) => one.kind !== 'leaderElected' || getTerm(one) < Number(from) || getTerm(one) > Number(to),
  );

const TERMS = String.raw`(?:(?<count>\d+) of the )?terms? {n}(?: to {m})?`;

/** Whether nobody won the terms from `n` to `m`, or at least `count` of those in which a server asked for votes. */
function wereNotWon(context: AnswerContext, { count, n, m = n }: PatternGroups): boolean {
  if (count === undefined) return hasNoWinner(context, n, m);
  const started = new Set(findMatchingEntries('electionStarted', context).map(getTerm));
  const inRange = [...started].filter((term) => term >= Number(n) && term <= Number(m));
  return inRange.filter((term) => hasNoWinner(context, String(term))).length >= Number(count);
}

const matchesOperation = (words: string | undefined, { data }: TraceEntry): boolean =>
  (words!.match(/\d+/g) ?? []).every((number) => JSON.stringify(data.operation).includes(number));

const wasElected = (who: string | undefined, term: string | undefined, context: AnswerContext): boolean =>
  findMatchingEntries('leaderElected', context, { who }).some(
    (one) => one.address === parseAddresses(who!, context)[0] && getTerm(one) === Number(term),
  );

/** Whether a log index is in the range of a commit or discard entry. */
const coversIndex = ({ data }: TraceEntry, index: string | undefined): boolean =>
  (data.from as number) <= Number(index) && Number(index) <= (data.to as number);

/** The other voters that a server can reach. */
const getReachableVoters = (server: Address, context: AnswerContext): readonly Address[] =>
  getProcessState<Server>(server, context).configuration.voters.filter(
    (one) => one !== server && context.view.process(one)?.status === 'up' && canTalk(one, server, context.view),
  );

const isDiskHung = (server: Address, context: AnswerContext): boolean =>
  getProcessState<Server>(server, context).heldWrites !== undefined;

const matchesParameter = (span: string | undefined, name: string, context: AnswerContext): boolean =>
  getParameterValues(name, context).some((ms) => matchesDuration(span, Number(ms) * 1_000));

const readings: Vocabulary['readings'] = [
  templateVerifier('The request began before idempotency keys were switched on, so it had none', ({ entries }) =>
    entries.some(
      ({ kind, data }) => kind === 'parameterChanged' && data.name === 'idempotencyKeys' && data.value === true,
    ),
  ),
  ...lostContactVerifiers,

  // Disks.
  templateVerifier('The disk of {who} has hung {at}', (context, groups) =>
    findMatchingEntries('diskHung', context, groups).some(({ address }) => isDiskHung(address, context)),
  ),
  templateVerifier('The disk of {who} hung {at} until [{]{n}[}]', 'diskHung'),
  templateVerifier('The disks of {who} hang', (context, { who }) =>
    parseAddresses(who!, context).every((one) => isDiskHung(one, context)),
  ),
  templateVerifier('A disk write takes up to {span}', (context, { span }) =>
    getParameterValues('diskSyncMs', context).some((ms) =>
      getParameterValues('diskSyncJitterMs', context).some((jitterMs) =>
        matchesDuration(span, (Number(ms) + Number(jitterMs)) * 1_000),
      ),
    ),
  ),
  templateVerifier('a leader sends nothing while it waits for its disk', (context) =>
    getParameterValues('duringDiskWrites', context).includes('nothing'),
  ),
  templateVerifier(
    'So {who} can’t (?:commit anything|make sure that it still leads)',
    (context) =>
      context.view.parameters.messageLossProbability === 1 ||
      context.view.addresses().some((one) => isDiskHung(one, context)),
  ),

  // Timing.
  templateVerifier(
    'Collecting votes takes at least {length}, but an election timeout can run out after {span}',
    (context, { span }) => matchesParameter(span, 'electionTimeoutMinMs', context),
  ),
  templateVerifier(
    'A heartbeat is sent every {span}, and can be up to {length} late',
    (context, { span, length }) =>
      matchesParameter(span, 'heartbeatIntervalMs', context) && matchesParameter(length, 'linkJitterMs', context),
  ),

  // Waiting servers.
  templateVerifier('{who} (?:had )?stepped down {at}', 'steppedDown'),
  templateVerifier('{who} had restarted {at}', 'restarted'),
  templateVerifier('{who} was told to start an election {at}', 'commanded'),
  templateVerifier('{who} last heard from the leader, {other}, {span} ago', (context, { who, other, span }) =>
    getDeliveries(LEADER_MESSAGES, who, other, context).some(({ atMicros }) =>
      matchesDuration(span, context.view.nowMicros - atMicros),
    ),
  ),
  templateVerifier(
    '(?:If its election timeout runs out first|When its election timeout runs out), {who} asks for votes',
    (context, { who }) =>
      parseAddresses(who!, context).every((one) =>
        getProcessState<Server>(one, context).configuration.voters.includes(one),
      ),
  ),
  templateVerifier('A heartbeat is due every {span}, and each one resets the election timeout', ({ view }, { span }) =>
    matchesDuration(span, (view.parameters.heartbeatIntervalMs as number) * 1_000),
  ),
  templateVerifier('{who} voted for {other} {at}, and waits for its first heartbeat', 'voteGranted'),
  templateVerifier(
    '{who} stepped down {at}, and has not heard from a leader since',
    (context, groups) =>
      findMatchingEntries('steppedDown', context, groups).length > 0 &&
      getDeliveries(LEADER_MESSAGES, groups.who, undefined, context).every(
        (one) => one.atMicros <= Number(groups.at) || !isFromCurrentLeader(one, context),
      ),
  ),
  templateVerifier('{who} started {at}, and has not heard from a leader since', ['started', 'restarted']),
  templateVerifier(
    '{who} was removed, so its vote doesn’t count: {at}, the (?:only member is|members are) {other}[.]',
    (context, { who, at, other }) =>
      context.entries.some(
        ({ kind, atMicros, data }) =>
          kind === 'configurationChanged' &&
          atMicros === Number(at) &&
          String(data.voters) === String(parseAddresses(other!, context)) &&
          !(data.voters as string[]).includes(parseAddresses(who!, context)[0]!),
      ),
  ),
  templateVerifier('{who} believes that {other} has its log up to entry {n}, but that is wrong', (context, { n }) =>
    JSON.stringify(context.simulation.foldState('matchIndexIsTrue')).includes(`up to entry ${n}, but that is wrong`),
  ),
  templateVerifier('A majority of them is {n}', ({ entries }, { n }) =>
    entries.some(
      ({ kind, data }) =>
        kind === 'configurationChanged' && Math.floor((data.voters as string[]).length / 2) + 1 === Number(n),
    ),
  ),
  templateVerifier('{who} is not a member of the cluster, and waits until somebody adds it', (context, { who }) =>
    parseAddresses(who!, context).every(
      (one) => !getProcessState<Server>(one, context).configuration.voters.includes(one),
    ),
  ),

  // Elections.
  templateVerifier('{who} timed out {at}', 'electionStarted'),
  templateVerifier('The election timeout of {who} ran out(?: first)?, (?:{at}|{span} later)', 'electionStarted'),
  templateVerifier('In that gap, (?:nobody led|no leader had a quorum) for {span}', ({ entries }, { span }) => {
    const ends = entries.filter(({ kind }) => LEADERSHIP_STARTS.includes(kind));
    return entries.some((start) => ends.some((end) => matchesDuration(span, end.atMicros - start.atMicros)));
  }),
  templateVerifier(
    '(?:Nobody led|No leader had a quorum) {at} until [{]{n}[}]',
    (context, { n }) => findMatchingEntries(LEADERSHIP_STARTS, context, { at: n }).length > 0,
  ),
  templateVerifier('{who} refused {other} its vote, because its own log was newer', (context, { who, other }) =>
    findMatchingEntries('messageSent', context, { who, other }).some(
      (one) => getMessage(one)?.kind === 'requestVoteReply',
    ),
  ),
  templateVerifier('it timed out {at}', 'electionStarted'),
  templateVerifier('{who} had been removed from the cluster, so no server sent it heartbeats', (context, { who }) => {
    const { voters } = findMatchingEntries('configurationChanged', context).at(-1)!.data as {
      voters: readonly Address[];
    };
    return parseAddresses(who!, context).every((one) => !voters.includes(one));
  }),
  templateVerifier(
    '{who} had not heard from a leader yet',
    (context, { who }) => findMatchingEntries('electionStarted', context, { who }).length > 0,
  ),
  templateVerifier('No server had won term {n} when {who} timed out again', (context, { n }) =>
    hasNoWinner(context, n),
  ),
  templateVerifier('{who} heard nothing from {other}, the leader, for {span}', (context, { who, other, span }) => {
    const heartbeats = getDeliveries(LEADER_MESSAGES, who, other, context);
    return findMatchingEntries('electionStarted', context, { who }).some((one) =>
      heartbeats.some(({ atMicros }) => matchesDuration(span, one.atMicros - atMicros)),
    );
  }),
  templateVerifier(
    '{who} had a majority {span} later: its own vote(?: and (?:that|those) of {other})?',
    (context, { who, span, other }) =>
      findMatchingEntries('leaderElected', context, { who }).some((elected) => {
        const votes = findMatchingEntries('voteGranted', context, { who }).filter(
          (one) => getTerm(one) === getTerm(elected),
        );
        const began = findMatchingEntries(['electionStarted', 'transferStarted', 'commanded'], context, { who });
        return (
          began.some(({ atMicros }) => matchesDuration(span, elected.atMicros - atMicros)) &&
          parseAddresses(other ?? '', context).every((voter) => votes.some(({ address }) => address === voter))
        );
      }),
  ),
  templateVerifier(
    '{who} won term {n} {at}, with the votes of {other}',
    (context, { who, n, at, other }) =>
      findMatchingEntries('leaderElected', context, { who, at }).some((one) => getTerm(one) === Number(n)) &&
      parseAddresses(other!, context).every((voter) =>
        findMatchingEntries('voteGranted', context, { who }).some(
          (one) => one.address === voter && getTerm(one) === Number(n),
        ),
      ),
  ),
  templateVerifier(
    '{who} has {n} of the {m} votes that it needs for term {term}, its own included',
    (context, { who, n, m, term }) => {
      const [server] = parseAddresses(who!, context);
      const { candidacy } = getProcessState<Server>(server, context);
      const isTrue = candidacy?.term === Number(term) && new Set([...candidacy.granted, server]).size === Number(n);
      return isTrue && getQuorumSize(server!, context) === Number(m);
    },
  ),
  templateVerifier(
    '{who} first asks who would vote for it: {n} of the {m} that it needs would, itself included',
    (context, groups) => {
      const [server] = parseAddresses(groups.who!, context);
      const { candidacy } = getProcessState<Server>(server, context);
      return (
        new Set([...candidacy!.granted, server]).size === Number(groups.n) &&
        getQuorumSize(server!, context) === Number(groups.m)
      );
    },
  ),
  templateVerifier(
    `{who} (?:asked for votes at the same time, each for itself|waited equally long and asked for votes together): no server won ${TERMS}`,
    (context, { who, count, n, m }) =>
      wereNotWon(context, { count, n, m }) &&
      parseAddresses(who!, context).every((one) =>
        context.entries.some((it) => it.kind === 'electionStarted' && it.address === one),
      ),
  ),
  templateVerifier(`{who} asked for votes in ${TERMS}, but got no majority`, wereNotWon),
  templateVerifier('{who} was told to transfer the leadership to {other} {at}', 'transferStarted'),
  templateVerifier('{who} waits for the votes of the others', 'electionStarted'),

  // Leaders that lose their majority.
  templateVerifier(
    '{who} had a majority again {at}, when {words}[.]',
    (context, { at }) => findMatchingEntries(LEADERSHIP_STARTS, context, { at }).length > 0,
  ),
  templateVerifier(
    '(?:No two servers|Only {m} of \\d+ servers) could reach each other, and {n} were needed for a majority',
    (_, { m = '1', n }) => Number(m) < Number(n),
  ),
  templateVerifier('{who} (?:was|were|had) (?<state>crashed|paused)(?=[.,])', (context, { who, state }) =>
    parseAddresses(who!, context).every((server) =>
      findMatchingEntries(state!, context).some(({ address }) => address === server),
    ),
  ),
  templateVerifier(
    '{who}, the leader, was left with {n} of {m} servers: no majority',
    (context, { who, n, m }) =>
      findMatchingEntries('leaderElected', context, { who }).length > 0 && Number(n) * 2 <= Number(m),
  ),
  templateVerifier('{who} had no answers from a majority any more, and stepped down {at}', (context, groups) =>
    findMatchingEntries('steppedDown', context, groups).some(({ data }) => data.because === 'quorumLost'),
  ),
  templateVerifier('{who} was no longer a member of the cluster, and stepped down {at}', (context, groups) =>
    findMatchingEntries('steppedDown', context, groups).some(({ data }) => data.because === 'removed'),
  ),
  templateVerifier('{who}, the leader, heard of the newer term {n} {at}, and stepped down', 'steppedDown'),
  templateVerifier('{who} had started term {n} after {span} without a heartbeat', 'electionStarted'),
  templateVerifier(
    '{who} had started term {n} before it heard from {other}',
    (context, { who }) => findMatchingEntries('electionStarted', context, { who }).length > 0,
  ),
  templateVerifier('{who} had been elected in term {n} {at}', 'leaderElected'),
  templateVerifier(
    '{who} had been isolated {at}, and had started (?:a new term|{n} new terms) on its own',
    (context, { who, at, n = '1' }) => {
      const tries = context.entries.filter(({ kind, data }) => kind === 'electionStarted' && data.isPreVote !== true);
      return (
        tries.filter(
          ({ address, atMicros }) => parseAddresses(who!, context).includes(address) && atMicros > Number(at),
        ).length >= Number(n)
      );
    },
  ),
  templateVerifier(
    '{who} (?:reaches|gets answers from) (?:no other server|only {other}), and without a majority it can’t (?:commit anything|make sure that it still leads)',
    (context, { who, other = '' }) => {
      const [server] = parseAddresses(who!, context);
      return (
        String(getReachableVoters(server!, context).toSorted()) === String(parseAddresses(other, context).toSorted())
      );
    },
  ),
  templateVerifier('No two servers can reach each other, and {n} are needed for a majority', (context) =>
    context.view.addresses().every((one) => {
      if (!one.startsWith('server-') || context.view.process(one)!.status !== 'up') return true;
      return (
        !getProcessState<Server>(one, context).configuration.voters.includes(one) ||
        getReachableVoters(one, context).length === 0
      );
    }),
  ),
  templateVerifier(
    '{who} still hears? from {other}, the old leader, and votes? for no other server',
    (context, { who, other }) => getDeliveries(LEADER_MESSAGES, who, other, context).length > 0,
  ),
  templateVerifier(
    '{who} reaches no majority, but doesn’t step down: check quorum is off',
    (context, { who }) =>
      parseAddresses(who!, context).every(
        (one) => getReachableVoters(one, context).length + 1 < getQuorumSize(one, context),
      ) && context.view.parameters.checkQuorum === false,
  ),
  templateVerifier('No server is up', ({ view }) =>
    view.addresses().every((one) => !one.startsWith('server-') || view.process(one)!.status !== 'up'),
  ),
  templateVerifier(
    '{who} (?:leads|was elected for) the newer term {n}, but {other} hasn’t heard of it yet',
    (context, { who, n, other }) =>
      findMatchingEntries('leaderElected', context, { who }).some((one) => getTerm(one) === Number(n)) &&
      parseAddresses(other!, context).every(
        (one) => getProcessState<Server>(one, context).disk.currentTerm < Number(n),
      ),
  ),

  templateVerifier(
    '{who} has started a membership change before it committed anything in term {n}',
    (context, { who, n }) =>
      findMatchingEntries('leaderElected', context, { who }).some((one) => getTerm(one) === Number(n)),
  ),

  // Invariants violated because a safety rule is off.
  templateVerifier(
    '{who} changed the membership too early, {at}: two quorums can then have no common member',
    'configurationChanged',
  ),
  templateVerifier(
    '{who} leads term {n} and has committed entry {m} of term {term} by counting copies',
    (context, { who, n, m }) =>
      wasElected(who, n, context) &&
      findMatchingEntries('committed', context, { who }).some((one) => coversIndex(one, m)),
  ),
  templateVerifier(
    '{who} leads term {n}, but lacks entry {m} of term {term}, which was committed',
    (context, { who, n, m }) =>
      wasElected(who, n, context) && findMatchingEntries('committed', context).some((one) => coversIndex(one, m)),
  ),
  templateVerifier(
    '{who} has truncated entry {n} of term {m}, which was committed',
    (context, { who, n }) =>
      findMatchingEntries('entriesDiscarded', context, { who }).some((one) => coversIndex(one, n)) &&
      findMatchingEntries('committed', context).some((one) => coversIndex(one, n)),
  ),
  templateVerifier(
    '{who} has applied entry {n} of term {m}, but {other} has applied an entry of term {term} there',
    (context, groups) =>
      [groups.m, groups.term].every((term) =>
        findMatchingEntries('entryAppended', context).some(
          (one) => one.data.index === Number(groups.n) && getTerm(one) === Number(term),
        ),
      ),
  ),
  templateVerifier(
    '{who} has restarted and has forgotten {words}[.]',
    (context, { who }) => findMatchingEntries('restarted', context, { who }).length > 0,
  ),
  templateVerifier(
    '{who} was elected in term {n}, and so was {other}',
    (context, { who, other, n }) => wasElected(who, n, context) && wasElected(other, n, context),
  ),
  templateVerifier('{who} has committed entry {n}, but no majority has it on disk', (context, { who, n }) =>
    findMatchingEntries('committed', context, { who }).some((one) => coversIndex(one, n)),
  ),
  templateVerifier(
    '{who} has voted twice in term {n}: for {other} and for {words}[.]',
    (context, { who, other, n }) =>
      findMatchingEntries('voteGranted', context, { who, other }).some((one) => getTerm(one) === Number(n)) ||
      parseAddresses(who!, context)[0] === parseAddresses(other!, context)[0],
  ),

  templateVerifier(
    '{who} counted copies of entry {n}, of an older term, and called it committed {at}',
    (context, { who, n, at }) =>
      findMatchingEntries('committed', context, { who, at }).some((one) => coversIndex(one, n)),
  ),

  // Requests.
  templateVerifier('{who} wants {words}, and has waited for {span}', (context, { who, words, span }) =>
    findMatchingEntries('operationInvoked', context, { who }).some(
      (one) => matchesDuration(span, context.view.nowMicros - one.atMicros) && matchesOperation(words, one),
    ),
  ),
  templateVerifier(
    '{who} got its last answer {at}, and has no open request',
    (context, { who, at }) =>
      findMatchingEntries('operationReturned', context, { who }).at(-1)!.atMicros === Number(at),
  ),
  templateVerifier(
    '{who} has had no answer yet, and has no open request',
    (context, { who }) => findMatchingEntries('operationReturned', context, { who }).length === 0,
  ),
  templateVerifier('{who} has no open request', 'crashed'),
  templateVerifier('The queue was empty when {who} last asked for a job, {at}', (context, groups) =>
    findMatchingEntries('operationReturned', context, groups).some(
      ({ data }) => (data.result as { isEmpty?: boolean }).isEmpty,
    ),
  ),
  templateVerifier('Its request (?:is|was still) on its way to {who}', (context, { who }) =>
    context.entries.some(
      (one) =>
        one.kind === 'messageSent' &&
        parseAddresses(who!, context).includes(one.data.to as Address) &&
        getMessage(one)?.kind === 'request',
    ),
  ),
  templateVerifier('Its request went to {who}, (?:and got lost on the way|which (?=had crashed))', (context, { who }) =>
    findMatchingEntries('messageDropped', context, { who }).some((one) => getMessage(one)?.kind === 'request'),
  ),
  templateVerifier('Its request went to {who}, which can’t read it yet', (context, { who }) =>
    parseAddresses(who!, context).every((one) => context.view.process(one)!.status === 'paused'),
  ),
  templateVerifier('After {span} without an answer, {who} (?:retries|gives up)', (context, { span }) =>
    matchesParameter(span, 'clientTimeoutMs', context),
  ),
  templateVerifier(
    '{who} (?:has|had) its request, (?:but sent no answer|and answers as soon as a quorum has confirmed (?:it|that it still leads)|but no quorum had confirmed (?:it|that it still leads) yet)',
    (context, { who }) =>
      getDeliveries(/^request$/, who, context.asked.length > 0 ? context.asked : undefined, context).length > 0,
  ),
  templateVerifier(
    '{who} (?:has answered, and its reply is|had answered, but its reply was still) on the way',
    (context, { who }) =>
      context.entries.some(
        (one) =>
          one.kind === 'messageSent' &&
          parseAddresses(who!, context).includes(one.address) &&
          getMessage(one)?.kind === 'reply',
      ),
  ),
  templateVerifier('{who} answered, but the reply got lost {at}', (context, { who, at }) =>
    findMatchingEntries('messageDropped', context, { who, at }).some((one) => getMessage(one)?.kind === 'reply'),
  ),
  templateVerifier(
    '{who} (?:didn’t lead, and )?turned its request away',
    (context, { who }) => getDeliveries(/^request$/, who, undefined, context).length > 0,
  ),
  templateVerifier('There was no leader(?: with a quorum)? at that moment', (context) => context.entries.length > 0),
  templateVerifier(
    '{who} stepped down before it could commit the request',
    (context, { who }) => findMatchingEntries('steppedDown', context, { who }).length > 0,
  ),

  // Reads.
  templateVerifier(
    '{who}(?:, without a quorum {at},)? answered from (?:its own copy, which was stale|memory, and still took itself for the leader)',
    (context, { who, at }) =>
      getDeliveries(/^request$/, who, undefined, context).length > 0 &&
      (at === undefined ||
        findMatchingEntries(['partitioned', 'linkCut', 'crashed', 'paused'], context, { at }).length > 0),
  ),
  templateVerifier(
    '{who}(?:, without a quorum {at},)? trusted its lease, because its clock was slow',
    (context, { who }) =>
      getParameterValues('readMode', context).includes('lease') &&
      findMatchingEntries('skewed', context, { who }).some(({ data }) => Number(data.ratePpm) < 1_000_000),
  ),
  templateVerifier('[a-z] = {n} had been confirmed before {who} asked', (context, { n, who }) => {
    const wrote = context.entries.find((one) => one.kind === 'operationInvoked' && matchesOperation(n, one))!;
    const confirmation = context.entries.find(
      (one) =>
        one.kind === 'operationReturned' && one.address === wrote.address && one.data.number === wrote.data.number,
    );
    return findMatchingEntries('operationInvoked', context, { who }).some(({ id }) => id > confirmation!.id);
  }),
  templateVerifier(
    'Meanwhile {who} was elected, and [a-z] = {n} was written there',
    (context, { who, n }) =>
      findMatchingEntries('leaderElected', context, { who }).length > 0 &&
      context.entries.some((one) => one.kind === 'operationInvoked' && matchesOperation(n, one)),
  ),

  templateVerifier('{who} was told that [a-z] = {n} is written', (context, { who, n }) =>
    findMatchingEntries('operationInvoked', context, { who }).some((one) => matchesOperation(n, one)),
  ),
  templateVerifier('{who} read [a-z] = {n}', (context, { who, n }) =>
    findMatchingEntries('operationReturned', context, { who }).some(
      (one) => (one.data.result as { value?: unknown } | undefined)?.value === Number(n),
    ),
  ),

  // Jobs.
  templateVerifier(
    '{job} was in the queue, but the reply to {who} got lost {at}',
    (context, { who, at }) => findMatchingEntries('messageDropped', context, { who, at }).length > 0,
  ),
  templateVerifier(
    'So {who} retried after {span}, and the job was put into the queue a second time',
    (context, { who, span }) =>
      findMatchingEntries('operationRetried', context, { who }).some((again) =>
        findMatchingEntries('operationInvoked', context, { who }).some(
          (one) => one.data.number === again.data.number && matchesDuration(span, again.atMicros - one.atMicros),
        ),
      ),
  ),
  templateVerifier(
    '{who} had no confirmation of {job}, although its request was applied',
    (context, { who }) => findMatchingEntries('operationRetried', context, { who }).length > 0,
  ),
  templateVerifier(
    'The queue had no report from {who} within the visibility timeout of {span}, and delivered {job} again',
    (context, { job }) => findMatchingEntries('workStarted', context, { job }).length > 1,
  ),
  templateVerifier('{who} finished it {at}', 'workSucceeded'),
  templateVerifier('{who} failed it {at}: a transient failure', 'workFailed'),
  templateVerifier('{who} took it {at}', 'workStarted'),
  templateVerifier('It is in the queue: {who} was told so {at}', 'operationReturned'),
  templateVerifier('{who} was told {at} that it is in the queue', 'operationReturned'),
  templateVerifier('No worker has taken it yet', (context) => findMatchingEntries('workStarted', context).length === 0),
  templateVerifier('There are no workers here, so it stays there', ({ view }) => view.parameters.workers === 0),
];

/** Whether a message's term is at least its receiver's current term. */
const isFromCurrentLeader = (delivery: TraceEntry, context: AnswerContext): boolean =>
  getMessageTerm(delivery) >= getProcessState<Server>(delivery.address, context).disk.currentTerm;
const getMessageTerm = (one: TraceEntry): number => (getMessage(one) as { readonly term?: number }).term ?? 0;

const general: Vocabulary['general'] = [
  /The others can’t see that: each waits for its election timeout/g,
  /A server without this entry can still be elected, and overwrite it/g,
  /If it crashes before that, it forgets what others rely on/g,
  /At first, [a-z] was empty/g,
  /No candidate has got a majority of the votes|Its own log ends before that change/g,
  /The run doesn’t show why [^.]+/g,
  /Each new try had to wait for an election timeout/g,
  /Now each server waits for its election timeout/g,
  /the first one to time out asks the others for votes/g,
  /Then there can be two majorities that have no member in common/g,
  /That was its last delivery, so it goes to the dead-letter queue/g,
  /It goes back to the end of the queue, for another attempt/g,
];

export const replicatedQueue: Vocabulary = { readings, general };
