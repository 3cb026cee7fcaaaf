import { formatNumber } from '#common/format/format.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { TRUE_RATE_PPM } from '#engine/simulation/kernel/processClock.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { type Params, ruleParameters } from '../../model/parameters.ts';
import { AVAILABILITY_HARMS, LOG_INVARIANTS, RESULT_HARMS } from './harmGroups.ts';
import { procedures } from './procedures.ts';
import type { RaftEvidence, RaftFailure } from './types.ts';

/* Failures that lose committed data, or return wrong data. */

/** The other two rules have failures of their own: `retry-duplicates` and `split-vote`. */
const LOG_RULES = ruleParameters.filter(({ name }) => name !== 'replicatesSessions' && name !== 'randomisesTimeout');

const hasDamagedLog = (run: RaftEvidence): boolean => LOG_INVARIANTS.some((id) => run.violates(id));

export const raftRuleOff: RaftFailure = {
  id: 'raft-rule-off',
  harms: [...LOG_INVARIANTS, ...RESULT_HARMS],
  detect(run) {
    const rules = LOG_RULES.filter(({ name }) => run.periods.some((parameters) => !parameters[name]));
    if (rules.length === 0 || !hasDamagedLog(run)) return undefined;
    return {
      cause: rules.map(({ label, unsafe }) => `“${label}” is off, so ${unsafe!.false}.`).join(' '),
      explanation: `The servers stay in agreement only if they follow all of their safety rules. They skipped ${rules.length === 1 ? 'one' : 'some'}, so they could lose a confirmed write or disagree about what had happened.`,
      fixes: [
        {
          id: 'restore-rule',
          restoresRule: true,
          changes: Object.fromEntries(rules.map(({ name }) => [name, true])),
          trades: AVAILABILITY_HARMS,
        },
      ],
    };
  },
};

export const wipedDisk: RaftFailure = {
  id: 'wiped-disk',
  harms: [...LOG_INVARIANTS, ...RESULT_HARMS],
  detect(run) {
    const fault = run.findFault('wipeDisk', { target: 'server' });
    if (fault === undefined || !hasDamagedLog(run)) return undefined;
    return {
      cause: `Because of ${fault.text}, that server forgot its votes and the entries that it had confirmed. It still counted as a member.`,
      explanation:
        'The servers count on each other to remember every vote and every write. One lost its disk but still took part, so the others relied on things that it had forgotten.',
      fault,
      advice: `Never start a member with an empty disk under its old identity. ${procedures['replace-member'].name}.`,
    };
  },
};

export const staleRead: RaftFailure = {
  id: 'stale-read',
  harms: ['linearizable'],
  detect(run) {
    const violation = run.recorded.broken.find(({ id }) => id === 'linearizable');
    if (violation === undefined) return undefined;
    const atMs = microsToMs(violation.atMicros);
    const read = run.last(
      'operationInvoked',
      (entry) =>
        entry.data.operation.op === 'read' &&
        getEntryMs(entry) <= atMs &&
        run.setting('readMode', entry.id) !== 'readIndex',
    );
    if (read === undefined) return undefined;
    const parameters = run.getParametersAt(getEntryMs(read));
    return {
      cause: `A read returned an outdated value ${timeLink(violation)}. ${describeReadMode(run, parameters, atMs)}`,
      explanation:
        parameters.readMode === 'stale'
          ? 'Any server may answer a read from its own copy, without asking the others. One hadn’t heard of the latest write, so it returned an old value.'
          : 'A leader answered a read from its own copy, without checking that it was still in charge. Another had taken over and saved a newer write, so the value was out of date.',
      fixes: [{ id: 'read-index', changes: { readMode: 'readIndex' }, trades: AVAILABILITY_HARMS }],
    };
  },
};

function describeReadMode(run: RaftEvidence, parameters: Params, atMs: number): string {
  const { readMode, clockDriftBound, leaderStickiness } = parameters;
  if (readMode === 'stale')
    return '“Reads” is “Stale”, so any server answers from its own copy, even if that is behind.';
  if (readMode === 'leaderLocal')
    return '“Reads” is “From memory”, so a leader answers without checking that it still leads.';
  const lease = '“Reads” is “Lease”, so a leader answers alone until its lease ends.';
  const drift = run.findFaults('skew', { target: 'server', toMs: atMs }).find(({ command }) => {
    const rate = (command.ratePpm ?? TRUE_RATE_PPM) / TRUE_RATE_PPM;
    return Math.max(rate, 1 / rate) > clockDriftBound;
  });
  if (drift !== undefined)
    return `${lease} The lease allows for a clock drift of factor ${formatNumber(clockDriftBound)}, and ${drift.text} exceeded that.`;
  return leaderStickiness
    ? lease
    : `${lease} But “Leader stickiness” is off, so the others may elect a new leader during the lease.`;
}
