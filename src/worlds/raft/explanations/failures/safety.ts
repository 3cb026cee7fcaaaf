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
