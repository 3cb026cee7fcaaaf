import type { Address, TraceEntry } from '../../src/simulation/kernel/types.ts';
import type { Server } from '../../src/worlds/replicated-queue/protocol/index.ts';
import { canTalk, lasts, mindOf, noted, says, type Told, type Vocabulary, whoIn } from './whyWords.ts';

/* Verifiers for the sentences of "Why?" answers in the replicated queue world. */

const getQuorumSize = (server: Address, context: Told): number =>
  Math.floor(mindOf<Server>(server, context).configuration.voters.length / 2) + 1;
const getMessage = ({ data }: TraceEntry) =>
  data.message as { readonly kind: string; readonly number?: number } | undefined;
const getTerm = ({ data }: TraceEntry): number => data.term as number;

/** The delivered messages that match a kind, receiver and sender. */
const getDeliveries = (
  kind: RegExp,
  to: string | undefined,
  from: string | readonly Address[] | undefined,
  context: Told,
) => {
  const senders = typeof from === 'string' ? whoIn(from, context) : from;
  const receivers = whoIn(to!, context);
  return context.entries.filter(
    (one) =>
      one.kind === 'messageDelivered' &&
      receivers.includes(one.address) &&
      (senders === undefined || senders.includes(one.data.from as Address)) &&
      kind.test(getMessage(one)?.kind ?? ''),
  );
};
const LEADER_MESSAGES = /^(appendEntries|installSnapshot)$/;

/** Whether no leader was elected in these terms. */
const hasNoWinner = (context: Told, from: string | undefined, to = from): boolean =>
  context.entries.every(
    (one) => one.kind !== 'leaderElected' || getTerm(one) < Number(from) || getTerm(one) > Number(to),
  );

const matchesOperation = (words: string | undefined, { data }: TraceEntry): boolean =>
  (words!.match(/\d+/g) ?? []).every((number) => JSON.stringify(data.operation).includes(number));

const wasElected = (who: string | undefined, term: string | undefined, context: Told): boolean =>
  noted('leaderElected', context, { who }).some(
    (one) => one.address === whoIn(who!, context)[0] && getTerm(one) === Number(term),
  );

/** Whether a log index is in the range of a commit or discard entry. */
const coversIndex = ({ data }: TraceEntry, index: string | undefined): boolean =>
  (data.from as number) <= Number(index) && Number(index) <= (data.to as number);

/** The other voters that a server can reach. */
const getReachableVoters = (server: Address, context: Told): readonly Address[] =>
  mindOf<Server>(server, context).configuration.voters.filter(
    (one) => one !== server && context.view.process(one)?.status === 'up' && canTalk(one, server, context.view),
  );

const readings: Vocabulary['readings'] = [
  // Waiting servers.
  says('{who} last heard from the leader, {other}, {span} ago', (context, { who, other, span }) =>
    getDeliveries(LEADER_MESSAGES, who, other, context).some(({ atMicros }) =>
      lasts(span, context.view.nowMicros - atMicros),
    ),
  ),
  says('(?:If its timer runs out first|When its timer runs out), {who} asks for votes', (context, { who }) =>
    whoIn(who!, context).every((one) => mindOf<Server>(one, context).configuration.voters.includes(one)),
  ),
  says('A heartbeat comes every {span}, and each one restarts the timer', ({ view }, { span }) =>
    lasts(span, (view.parameters.heartbeatIntervalMs as number) * 1_000),
  ),
  says('{who} voted for {other} {at}, and waits for its first heartbeat', 'voteGranted'),
  says(
    '{who} stepped down {at}, and has not heard from a leader since',
    (context, groups) =>
      noted('steppedDown', context, groups).length > 0 &&
      getDeliveries(LEADER_MESSAGES, groups.who, undefined, context).every(
        (one) => one.atMicros <= Number(groups.at) || !isFromCurrentLeader(one, context),
      ),
  ),
  says('{who} started {at}, and has not heard from a leader since', ['started', 'restarted']),
  says('{who} is not a member of the cluster, and waits until somebody adds it', (context, { who }) =>
    whoIn(who!, context).every((one) => !mindOf<Server>(one, context).configuration.voters.includes(one)),
  ),

  // Elections.
  says('{who}’s timer ran out(?: first)?,? {at}', 'electionStarted'),
  says('{who}’s timer ran out(?: first)?, {span} later', 'electionStarted'),
  says('its timer ran out {at}', 'electionStarted'),
  says('{who} had been removed from the cluster, so nobody sent it heartbeats', (context, { who }) => {
    const { voters } = noted('configurationChanged', context).at(-1)!.data as { voters: readonly Address[] };
    return whoIn(who!, context).every((one) => !voters.includes(one));
  }),
  says(
    '{who} had not heard from a leader yet',
    (context, { who }) => noted('electionStarted', context, { who }).length > 0,
  ),
  says('{who} had stepped down {at}', 'steppedDown'),
  says('Nobody had won term {n} when {who}’s timer ran out again', (context, { n }) => hasNoWinner(context, n)),
  says('{who} heard nothing from {other}, the leader, for {span}', (context, { who, other, span }) => {
    const heartbeats = getDeliveries(LEADER_MESSAGES, who, other, context);
    return noted('electionStarted', context, { who }).some((one) =>
      heartbeats.some(({ atMicros }) => lasts(span, one.atMicros - atMicros)),
    );
  }),
  says(
    '{who} had a majority {span} later: its own vote(?: and (?:that|those) of {other})?',
    (context, { who, span, other }) =>
      noted('leaderElected', context, { who }).some((elected) => {
        const votes = noted('voteGranted', context, { who }).filter((one) => getTerm(one) === getTerm(elected));
        const began = noted(['electionStarted', 'transferStarted'], context, { who });
        return (
          began.some(({ atMicros }) => lasts(span, elected.atMicros - atMicros)) &&
          whoIn(other ?? '', context).every((voter) => votes.some(({ address }) => address === voter))
        );
      }),
  ),
  says(
    '{who} won term {n} {at}, with the votes of {other}',
    (context, { who, n, at, other }) =>
      noted('leaderElected', context, { who, at }).some((one) => getTerm(one) === Number(n)) &&
      whoIn(other!, context).every((voter) =>
        noted('voteGranted', context, { who }).some((one) => one.address === voter && getTerm(one) === Number(n)),
      ),
  ),
  says(
    '{who} has {n} of the {m} votes that it needs for term {term}, its own included',
    (context, { who, n, m, term }) => {
      const [server] = whoIn(who!, context);
      const { candidacy } = mindOf<Server>(server, context);
      const isTrue = candidacy?.term === Number(term) && new Set([...candidacy.granted, server]).size === Number(n);
      return isTrue && getQuorumSize(server!, context) === Number(m);
    },
  ),
  says(
    '{who} first asks who would vote for it: {n} of the {m} that it needs would, itself included',
    (context, groups) => {
      const [server] = whoIn(groups.who!, context);
      const { candidacy } = mindOf<Server>(server, context);
      return (
        new Set([...candidacy!.granted, server]).size === Number(groups.n) &&
        getQuorumSize(server!, context) === Number(groups.m)
      );
    },
  ),
  says(
    '{who} (?:asked for votes at the same time, each for itself|waited equally long and asked for votes together): nobody won terms? {n}(?: to {m})?',
    (context, { who, n, m }) =>
      hasNoWinner(context, n, m) &&
      whoIn(who!, context).every((one) =>
        context.entries.some((it) => it.kind === 'electionStarted' && it.address === one),
      ),
  ),
  says('{who} asked for votes in terms? {n}(?: to {m})?, but got no majority', (context, { n, m }) =>
    hasNoWinner(context, n, m),
  ),
  says('{who} was told to hand over to {other} {at}', 'transferStarted'),
  says('{who} waits for the votes of the others', 'electionStarted'),

  // Leaders that lose their majority.
  says(
    '{who}, the leader, was left with {n} of {m} servers: no majority',
    (context, { who, n, m }) => noted('leaderElected', context, { who }).length > 0 && Number(n) * 2 <= Number(m),
  ),
  says('{who} had no answers from a majority any more, and stepped down {at}', (context, groups) =>
    noted('steppedDown', context, groups).some(({ data }) => data.because === 'quorumLost'),
  ),
  says('{who} was no longer a member of the cluster, and stepped down {at}', (context, groups) =>
    noted('steppedDown', context, groups).some(({ data }) => data.because === 'removed'),
  ),
  says('{who}, the leader, heard of the newer term {n} {at}, and stepped down', 'steppedDown'),
  says(
    '{who} had started it after {span} without a sign(?:: a heartbeat (?:was still on its way|had got lost))?',
    'electionStarted',
  ),
  says(
    '{who} had started it before it heard from {other}(?:: a heartbeat (?:was still on its way|had got lost))?',
    (context, { who }) => noted('electionStarted', context, { who }).length > 0,
  ),
  says('{who} had been elected in that term {at}', 'leaderElected'),
  says(
    '{who} had been cut off {at}, and had started (?:a new term|{n} new terms) on its own',
    (context, { who, at, n = '1' }) => {
      const tries = context.entries.filter(({ kind, data }) => kind === 'electionStarted' && data.isPreVote !== true);
      return (
        tries.filter(({ address, atMicros }) => whoIn(who!, context).includes(address) && atMicros > Number(at))
          .length >= Number(n)
      );
    },
  ),
  says(
    '{who} reaches (?:nobody|only {other}), and without a majority it can’t (?:commit anything|make sure that it still leads)',
    (context, { who, other = '' }) => {
      const [server] = whoIn(who!, context);
      return String(getReachableVoters(server!, context).toSorted()) === String(whoIn(other, context).toSorted());
    },
  ),
  says('No server reaches another one, and {n} are needed for a majority', (context) =>
    context.view.addresses().every((one) => {
      if (!one.startsWith('server-') || context.view.process(one)!.status !== 'up') return true;
      return (
        !mindOf<Server>(one, context).configuration.voters.includes(one) ||
        getReachableVoters(one, context).length === 0
      );
    }),
  ),
  says(
    '{who} still hears? from {other}, the old leader, and votes? for nobody else',
    (context, { who, other }) => getDeliveries(LEADER_MESSAGES, who, other, context).length > 0,
  ),
  says(
    '{who} reaches no majority, but doesn’t step down: check quorum is off',
    (context, { who }) =>
      whoIn(who!, context).every((one) => getReachableVoters(one, context).length + 1 < getQuorumSize(one, context)) &&
      context.view.parameters.checkQuorum === false,
  ),
  says('No server is up', ({ view }) =>
    view.addresses().every((one) => !one.startsWith('server-') || view.process(one)!.status !== 'up'),
  ),
  says(
    '{who} (?:leads|was elected for) the newer term {n}, but {other} hasn’t heard of it yet',
    (context, { who, n, other }) =>
      noted('leaderElected', context, { who }).some((one) => getTerm(one) === Number(n)) &&
      whoIn(other!, context).every((one) => mindOf<Server>(one, context).disk.currentTerm < Number(n)),
  ),

  says('{who} has started to change the members before it committed anything in term {n}', (context, { who, n }) =>
    noted('leaderElected', context, { who }).some((one) => getTerm(one) === Number(n)),
  ),

  says('Nobody else can reach a majority either, so nobody can be elected', (context) =>
    context.view
      .addresses()
      .every(
        (one) =>
          !one.startsWith('server-') ||
          context.view.process(one)!.status !== 'up' ||
          getReachableVoters(one, context).length + 1 < getQuorumSize(one, context),
      ),
  ),

  // Invariants violated because a safety rule is off.
  says(
    '{who} changed the members too early, {at}: two majorities can then have no common member',
    'configurationChanged',
  ),
  says(
    '{who} leads term {n} and has committed entry {m} of term {term} by counting copies',
    (context, { who, n, m }) =>
      wasElected(who, n, context) && noted('committed', context, { who }).some((one) => coversIndex(one, m)),
  ),
  says(
    '{who} leads term {n}, but lacks entry {m} of term {term}, which was committed',
    (context, { who, n, m }) =>
      wasElected(who, n, context) && noted('committed', context).some((one) => coversIndex(one, m)),
  ),
  says(
    '{who} has deleted entry {n} of term {m}, which was committed',
    (context, { who, n }) =>
      noted('entriesDiscarded', context, { who }).some((one) => coversIndex(one, n)) &&
      noted('committed', context).some((one) => coversIndex(one, n)),
  ),
  says(
    '{who} has applied entry {n} of term {m}, but {other} has applied an entry of term {term} there',
    (context, groups) =>
      [groups.m, groups.term].every((term) =>
        noted('entryAppended', context).some(
          (one) => one.data.index === Number(groups.n) && getTerm(one) === Number(term),
        ),
      ),
  ),
  says(
    '{who} has restarted and has forgotten {words}[.]',
    (context, { who }) => noted('restarted', context, { who }).length > 0,
  ),
  says(
    '{who} was elected in term {n}, and so was {other}',
    (context, { who, other, n }) => wasElected(who, n, context) && wasElected(other, n, context),
  ),
  says('{who} has committed entry {n}, but no majority has it on disk', (context, { who, n }) =>
    noted('committed', context, { who }).some((one) => coversIndex(one, n)),
  ),
  says(
    '{who} has voted twice in term {n}: for {other} and for {words}[.]',
    (context, { who, other, n }) =>
      noted('voteGranted', context, { who, other }).some((one) => getTerm(one) === Number(n)) ||
      whoIn(who!, context)[0] === whoIn(other!, context)[0],
  ),

  says('{who} counted copies of entry {n}, of an older term, and called it committed {at}', (context, { who, n, at }) =>
    noted('committed', context, { who, at }).some((one) => coversIndex(one, n)),
  ),

  // Requests.
  says('{who} wants {words}, and has waited for {span}', (context, { who, words, span }) =>
    noted('operationInvoked', context, { who }).some(
      (one) => lasts(span, context.view.nowMicros - one.atMicros) && matchesOperation(words, one),
    ),
  ),
  says(
    '{who} got its last answer {at}, and has not asked for anything since',
    (context, { who, at }) => noted('operationReturned', context, { who }).at(-1)!.atMicros === Number(at),
  ),
  says(
    '{who} has not asked for anything yet',
    (context, { who }) => noted('operationReturned', context, { who }).length === 0,
  ),
  says('The queue was empty when {who} last asked for a job, {at}', (context, groups) =>
    noted('operationReturned', context, groups).some(({ data }) => (data.result as { isEmpty?: boolean }).isEmpty),
  ),
  says('Its request (?:is|was still) on its way to {who}', (context, { who }) =>
    context.entries.some(
      (one) =>
        one.kind === 'messageSent' &&
        whoIn(who!, context).includes(one.data.to as Address) &&
        getMessage(one)?.kind === 'request',
    ),
  ),
  says('Its request went to {who}, (?:and got lost on the way|which (?=had crashed))', (context, { who }) =>
    noted('messageDropped', context, { who }).some((one) => getMessage(one)?.kind === 'request'),
  ),
  says('Its request went to {who}, which can’t read it yet', (context, { who }) =>
    whoIn(who!, context).every((one) => context.view.process(one)!.status === 'paused'),
  ),
  says('After {span} without an answer, {who} (?:asks another server|gives up)', ({ view }, { span }) =>
    lasts(span, (view.parameters.clientTimeoutMs as number) * 1_000),
  ),
  says(
    '{who} (?:has|had) its request, (?:but sent no answer|and answers as soon as a majority has confirmed (?:it|that it still leads)|but no majority had confirmed (?:it|that it still leads) yet)',
    (context, { who }) =>
      getDeliveries(/^request$/, who, context.asked.length > 0 ? context.asked : undefined, context).length > 0,
  ),
  says(
    '{who} (?:has answered, and its reply is|had answered, but its reply was still) on the way',
    (context, { who }) =>
      context.entries.some(
        (one) =>
          one.kind === 'messageSent' && whoIn(who!, context).includes(one.address) && getMessage(one)?.kind === 'reply',
      ),
  ),
  says('{who} answered, but the reply got lost {at}', (context, { who, at }) =>
    noted('messageDropped', context, { who, at }).some((one) => getMessage(one)?.kind === 'reply'),
  ),
  says(
    '{who} (?:doesn’t|didn’t) lead, and turned its request away',
    (context, { who }) => getDeliveries(/^request$/, who, undefined, context).length > 0,
  ),
  says('Nobody led at that moment', (context) => context.entries.length > 0),
  says(
    '{who} stepped down before it could commit the request',
    (context, { who }) => noted('steppedDown', context, { who }).length > 0,
  ),

  // Reads.
  says(
    '{who}(?:, cut off {at},)? answered from (?:its own copy, which was out of date|memory, and still took itself for the leader)',
    (context, { who, at }) =>
      getDeliveries(/^request$/, who, undefined, context).length > 0 &&
      (at === undefined || noted(['partitioned', 'linkCut', 'crashed', 'paused'], context, { at }).length > 0),
  ),
  says('[a-z] = {n} had been confirmed before {who} asked', (context, { n, who }) => {
    const wrote = context.entries.find((one) => one.kind === 'operationInvoked' && matchesOperation(n, one))!;
    const confirmation = context.entries.find(
      (one) =>
        one.kind === 'operationReturned' && one.address === wrote.address && one.data.number === wrote.data.number,
    );
    return noted('operationInvoked', context, { who }).some(({ id }) => id > confirmation!.id);
  }),
  says(
    'Meanwhile {who} was elected, and [a-z] = {n} was written there',
    (context, { who, n }) =>
      noted('leaderElected', context, { who }).length > 0 &&
      context.entries.some((one) => one.kind === 'operationInvoked' && matchesOperation(n, one)),
  ),

  says('{who} was told that [a-z] = {n} is written', (context, { who, n }) =>
    noted('operationInvoked', context, { who }).some((one) => matchesOperation(n, one)),
  ),
  says('{who} read [a-z] = {n}', (context, { who, n }) =>
    noted('operationReturned', context, { who }).some(
      (one) => (one.data.result as { value?: unknown } | undefined)?.value === Number(n),
    ),
  ),

  // Jobs.
  says(
    '{job} was in the queue, but the reply to {who} got lost {at}',
    (context, { who, at }) => noted('messageDropped', context, { who, at }).length > 0,
  ),
  says(
    'So {who} asked again after {span}, and the job was put into the queue a second time',
    (context, { who, span }) =>
      noted('operationRetried', context, { who }).some((again) =>
        noted('operationInvoked', context, { who }).some(
          (one) => one.data.number === again.data.number && lasts(span, again.atMicros - one.atMicros),
        ),
      ),
  ),
  says(
    '{who} had no answer in time, although {job} was in the queue',
    (context, { who }) => noted('operationRetried', context, { who }).length > 0,
  ),
  says(
    'The queue heard nothing from {who} for {span}, and delivered {job} again',
    (context, { job }) => noted('workStarted', context, { job }).length > 1,
  ),
  says('{who} finished it {at}', 'workSucceeded'),
  says('{who} failed it {at}, by chance', 'workFailed'),
  says('{who} took it {at}', 'workStarted'),
  says('It is in the queue: {who} was told so {at}', 'operationReturned'),
  says('{who} was told {at} that it is in the queue', 'operationReturned'),
  says('No worker has taken it yet', (context) => noted('workStarted', context).length === 0),
  says('There are no workers here, so it stays there', ({ view }) => view.parameters.workers === 0),
];

/** Whether a message's term is at least its receiver's current term. */
const isFromCurrentLeader = (delivery: TraceEntry, context: Told): boolean =>
  getMessageTerm(delivery) >= mindOf<Server>(delivery.address, context).disk.currentTerm;
const getMessageTerm = (one: TraceEntry): number => (getMessage(one) as { readonly term?: number }).term ?? 0;

const general: Vocabulary['general'] = [
  /The others can’t see that: each waits until its timer runs out/g,
  /A server without this entry can still be elected, and overwrite it/g,
  /If it crashes before that, it forgets what others rely on/g,
  /At first, [a-z] was empty/g,
  /Now each server waits until its timer runs out/g,
  /the first one whose timer runs out asks the others for votes/g,
  /Then there can be two majorities that have no member in common/g,
  /That was its last delivery, so it goes to the dead-letter queue/g,
  /It goes back to the end of the queue, for another attempt/g,
];

export const replicatedQueue: Vocabulary = { readings, general };
