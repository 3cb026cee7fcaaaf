import { formatDuration } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { getPageAddress } from '#engine/failures/pageId.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { listExits } from '../../../common/programs/exits.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import type { Pattern } from '../../../common/programs/program.ts';
import { formatCoordinator, type Run } from './history.ts';

/* What a passing run was measured to do. A fault can miss, and the learner can add others, so no entry is taken for granted. */

const toLink = (page: string): string => getPageAddress(`leader-election/${page}`);

/** A standby may exit too, but that isn't stepping down. */
function listExitsAsLeader(run: Run, holder: Address) {
  const grant = listEntries(run, 'leaseGranted').find(({ data }) => data.holder === holder);
  return listExits(run.entries).filter(({ id, address }) => address === holder && grant !== undefined && id > grant.id);
}

export function describeLease(run: Run): Pattern {
  const link = toLink('no-standby');
  const grants = listEntries(run, 'leaseGranted');
  const [crash] = listEntries(run, 'crashed');
  const next = crash && grants.find(({ id, data }) => id > crash.id && data.holder !== crash.address);
  const sentence = next
    ? `${formatCoordinator(next.data.holder)} got the lease ${formatDuration(next.atMicros - crash.atMicros)} after ${formatAddress(crash.address)} crashed.`
    : `The lock service granted ${formatCounted(grants.length, 'lease')}.`;
  const releasesOften = listEntries(run, 'leaseReleased').length > grants.length / 2;
  if (grants.length === 0) return { sentence, link };
  return { name: releasesOften ? 'Distributed lock with a lease' : 'Leader election with a lease', sentence, link };
}

export function describeRenewal(run: Run): Pattern {
  const link = toLink('timers-out-of-order');
  const [added] = listEntries(run, 'jobAdded');
  const [write] = listEntries(run, 'writeAccepted');
  const renewals = [...listEntries(run, 'leaseRenewed'), ...listEntries(run, 'leaseGranted').slice(1)].filter(
    ({ id, data }) => added && write && id > added.id && id < write.id && data.holder === write.data.from,
  );
  if (renewals.length === 0) return { sentence: 'The leader didn’t renew its lease while it planned the job.', link };
  const sentence = `The leader extended its lease ${formatCounted(renewals.length, 'time')} during one job.`;
  return { name: 'Lease renewal (keep-alive)', sentence, link };
}

export function describeStepDown(run: Run): Pattern {
  const link = toLink('leader-ignores-deadline');
  const [expiry] = listEntries(run, 'leaseExpired');
  if (expiry === undefined) return { sentence: 'No lease expired in this run.', link };
  const { holder } = expiry.data;
  const name = formatCoordinator(holder);
  const writes = listEntries(run, 'assignmentPrepared').filter(
    ({ id, address }) => id > expiry.id && address === holder,
  );
  const exit = listExitsAsLeader(run, holder)[0];
  if (writes.length === 0 && exit?.uncaught !== undefined)
    return {
      sentence: `${name} didn’t send any writes after its lease expired, and crashed on an uncaught \`${exit.uncaught}\`.`,
      link,
    };
  if (writes.length === 0)
    return { name: 'Stepping down', sentence: `${name} didn’t send any writes after its lease expired.`, link };
  const sentence = `${name} sent ${formatCounted(writes.length, 'write')} after its lease expired, but no job was assigned twice.`;
  return { sentence, link };
}

export function describeFencing(run: Run): Pattern {
  const link = toLink('zombie-leader');
  const [refusal] = listEntries(run, 'writeRefused');
  if (refusal !== undefined) {
    const { from, token, highestToken } = refusal.data;
    const sentence = `Storage refused ${formatAddress(from)}’s write with fencing token ${token}, because it had already seen ${highestToken}.`;
    return { name: 'Fencing token', sentence, link };
  }
  const hasTokens = listEntries(run, 'writeAccepted').every(({ data }) => data.token > 0);
  return {
    name: hasTokens ? 'Fencing token' : undefined,
    sentence: 'Storage didn’t have to refuse any writes in this run.',
    link,
  };
}

export function describeRecovery(run: Run): Pattern {
  const link = toLink('never-campaigns-again');
  const grants = listEntries(run, 'leaseGranted');
  const survivor = grants.at(-1)?.data.holder;
  if (survivor === undefined) return { sentence: 'Nobody got a lease in this run.', link };
  const leases = grants.filter(({ data }) => data.holder === survivor);
  const exits = listExitsAsLeader(run, survivor);
  const led = `${formatCoordinator(survivor)} got ${formatCounted(leases.length, 'lease')}`;
  if (exits.length === 0)
    return {
      name: leases.length > 1 ? 'Election loop' : undefined,
      sentence: `${led}, and it never exited after becoming the leader.`,
      link,
    };
  if (exits.every(({ uncaught }) => uncaught !== undefined)) {
    const sentence = `${formatCoordinator(survivor)} crashed on an uncaught \`${exits[0]!.uncaught}\`, and the restart made it a candidate again. That only works if something restarts your process.`;
    return { sentence, link };
  }
  const sentence = `${led} and went through ${formatCounted(exits.length, 'restart')}.`;
  return { name: 'Exit and restart (crash-only)', sentence, link };
}
